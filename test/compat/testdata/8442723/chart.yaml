# This release has no chart.
{}

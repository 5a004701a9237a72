# The records of this release need no UIDs but those in objects.yaml.
{}

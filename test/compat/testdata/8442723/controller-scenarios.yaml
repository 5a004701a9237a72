# Its control plane and its maintenance are at rest.
{}

package markers

// Adopt is the annotation on an unmanaged VM that consents to its adoption. Its value is the UID of the
// VirtualizedControlPlane.
const Adopt = Prefix + "adopt"

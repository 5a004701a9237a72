package markers

// Replaced is the annotation on a member's VM with the time of the completed replacement that created it. It keeps a
// repeated command from wiping the new disks.
const Replaced = Prefix + "replaced"

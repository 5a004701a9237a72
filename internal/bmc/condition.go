package bmc

// ShuttingDown is the message of the condition by which clients tell a guest that is stopping from one that stays on.
const ShuttingDown = "The guest is shutting down."

// BootPending is the message of the condition of a system that KubeVirt.BootImage has yet to start or restart.
// Commands and servers of different releases know the condition by it, so it must not be reworded.
const BootPending = "An image is being imported, and the VM will then boot from it. To prevent that, cancel the task or power the VM off."

package record

// NotWatchedYet is the problem in a member's target health until the controller has seen its Leases change. It says
// nothing about the target cluster, and the first check always has it.
const NotWatchedYet = "the target cluster has not been watched for long enough; wait for the next check"

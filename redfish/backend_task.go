package redfish

import "time"

// TaskID is "<namespace>.<name>.<suffix>", where the suffix is random and has no dots.
type TaskID string

// TaskState is Task.TaskState.
type TaskState string

// Values of Task.TaskState.
const (
	TaskRunning   TaskState = "Running"
	TaskPending   TaskState = "Pending"
	TaskCompleted TaskState = "Completed"
	TaskCancelled TaskState = "Cancelled"
	TaskException TaskState = "Exception"
)

// Task is an action running in the background. It is derived from cluster objects, so every replica sees it.
type Task struct {
	ID      TaskID
	System  SystemID
	Name    string // such as "Reset On"
	State   TaskState
	Started time.Time
	Ended   time.Time // zero while it runs
	Message string    // why it waits, or how it ended
	Percent *int      // 0 to 100; nil if unknown
	// Failed means that the task ended in an Exception.
	Failed bool
	// Hindered means that the task is stalled; Message says why.
	Hindered bool
}

// Over reports whether the task has ended.
func (t *Task) Over() bool { return !t.Ended.IsZero() }

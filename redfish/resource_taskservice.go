package redfish

import (
	"cmp"
	"context"
	"net/http"

	"github.com/kubevirt-redfish/kubevirt-redfish/redfish/oem"
)

type taskService struct {
	head
	Enabled         bool       `json:"ServiceEnabled"`
	Overwrite       string     `json:"CompletedTaskOverWritePolicy"`
	LifeCycleEvents bool       `json:"LifeCycleEventOnTaskStateChange"`
	Status          statusBody `json:"Status"`
	Tasks           link       `json:"Tasks"`
}

type taskBody struct {
	head
	State    TaskState             `json:"TaskState"`
	Status   Health                `json:"TaskStatus"`
	Started  *string               `json:"StartTime,omitempty"`
	Ended    *string               `json:"EndTime,omitempty"`
	Monitor  string                `json:"TaskMonitor"`
	Messages []Message             `json:"Messages"`
	Oem      *oem.Object[oem.Task] `json:"Oem,omitempty"`

	progress taskProgress
}

func (t *Task) oem() *oem.Object[oem.Task] {
	if t.UploadVolume == "" && t.Work.Action == "" {
		return nil
	}
	return &oem.Object[oem.Task]{KubeVirt: oem.Task{ODataType: oemType("Task"), UploadVolume: t.UploadVolume, Work: t.Work}}
}

// taskProgress holds the volatile properties.
type taskProgress struct {
	Percent *int `json:"PercentComplete"`
}

func (t taskBody) volatileMembers() any { return t.progress }

func taskServiceResource(*Service) resource {
	return taskService{
		head:    newHead(taskServiceURI, schemaTaskService, "Task Service"),
		Enabled: true, Overwrite: "Oldest", LifeCycleEvents: true, Status: statusOK, Tasks: link{tasksURI},
	}
}

// taskCollection lists the tasks of the visible VMs.
func taskCollection(req *request) (content, error) {
	tasks, err := req.service.Backend.Tasks(req.principal)
	if err != nil {
		return content{}, err
	}
	return content{build: func() (resource, error) {
		members := make([]link, len(tasks))
		for i := range tasks {
			members[i].ODataID = tasksURI + "/" + string(tasks[i].ID)
		}
		return newCollection(tasksURI, schemaTaskCollection, "Tasks", members), nil
	}}, nil
}

func taskByID(req *request) (content, error) {
	found, err := req.task(TaskID(req.vars["TaskId"]))
	if err != nil {
		return content{}, err
	}
	return content{build: func() (resource, error) { return taskResource(found), nil }}, nil
}

// serveTaskMonitor responds 202 until the task ends, then with the action's result (DSP0266, section "Asynchronous
// operations").
func serveTaskMonitor(req *request) error {
	found, err := req.task(TaskID(req.vars["TaskId"]))
	switch {
	case err != nil:
		return err
	case !found.Over():
		return req.sendAccepted(found.ID)
	case found.State == TaskCompleted:
		req.sendNoContent()
		return nil
	}
	return &Error{Status: http.StatusConflict, Message: MsgGeneralError, Detail: found.Message, Remedy: found.Remedy}
}

// taskRetryAfter is short, because a pending start often takes only seconds.
const taskRetryAfter = "1"

// sendAccepted responds 202 with the task in the body and its monitor in Location. warnings follow the task's message.
func (req *request) sendAccepted(id TaskID, warnings ...Message) error {
	found, err := req.task(id)
	if err != nil { // the action was still accepted
		found = &Task{ID: id, Name: "Task", State: TaskRunning}
	}
	body := taskResource(found)
	body.Messages = append(body.Messages, warnings...)
	resp, err := render(content{build: func() (resource, error) { return body, nil }})
	if err != nil {
		return err
	}
	req.Header().Set("Location", taskMonitorsURI+"/"+string(id))
	req.Header().Set("Retry-After", taskRetryAfter)
	req.send(http.StatusAccepted, headerJSON, resp.body)
	return nil
}

// task returns ErrNotFound unless the task belongs to a visible VM.
func (req *request) task(id TaskID) (*Task, error) {
	ctx, cancel := context.WithTimeout(req.r.Context(), writeTimeout)
	defer cancel()
	return req.service.Backend.Task(ctx, req.principal, id)
}

func taskResource(t *Task) taskBody {
	return taskBody{
		head:  newHead(tasksURI+"/"+string(t.ID), schemaTask, t.Name),
		State: t.State, Status: t.health(), Started: optional(timestamp(t.Started)), Ended: optional(timestamp(t.Ended)),
		Monitor: taskMonitorsURI + "/" + string(t.ID), Messages: []Message{t.message()},
		Oem: t.oem(), progress: taskProgress{t.percent()},
	}
}

func (t *Task) percent() *int {
	if t.State == TaskCompleted {
		return new(100)
	}
	return t.Percent
}

func (t *Task) health() Health {
	switch {
	case t.State == TaskException || t.Failed:
		return HealthCritical
	case t.State == TaskCancelled, t.Hindered:
		return HealthWarning
	default:
		return HealthOK
	}
}

// taskEndMessages maps final states to TaskEvent registry keys.
var taskEndMessages = map[TaskState]string{
	TaskCompleted: "TaskCompletedOK", TaskCancelled: "TaskCancelled", TaskException: "TaskAborted",
}

func (t *Task) message() Message {
	key, ended := taskEndMessages[t.State]
	if !ended {
		key = "TaskStarted"
	}
	return Message{
		ODataType: schemaMessage, MessageID: taskEvents + key, Message: cmp.Or(t.Remedy.For(t.Message).String(), t.Name+": "+string(t.State)),
		MessageArgs: []string{string(t.ID)}, MessageSeverity: t.health(), Resolution: "Read the system for its current state.",
	}
}

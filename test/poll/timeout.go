package poll

import "time"

// Timeout limits a wait for something that must happen. Most such waits take a second or two on an idle machine. It is
// long enough that only a failure reaches it, however busy the machine is.
const Timeout = 3 * time.Minute

package redfish

// builder builds a resource from a VM and the URI variables. It returns ErrNotFound if the VM has no such part.
type builder func(s *Service, m *System, vars map[string]string) (resource, error)

// fromMachine returns a reader for a resource of the VM {SystemId}, cached by the VM's version.
func fromMachine(build builder) reader {
	return func(req *request) (content, error) { return req.machineContent(SystemID(req.vars["SystemId"]), build) }
}

// static returns a reader for a resource that never changes at run time.
func static(build func(s *Service) resource) reader {
	return func(req *request) (content, error) {
		return content{key: req.r.URL.Path, build: func() (resource, error) { return build(req.service), nil }}, nil
	}
}

// machine returns the VM {SystemId}, if the caller may see it.
func (req *request) machine() (Machine, error) {
	return req.machineByID(SystemID(req.vars["SystemId"]))
}

// machineByID reads the VM live at the start of a PATCH, whose If-Match and body are compared with the resource.
func (req *request) machineByID(id SystemID) (Machine, error) {
	m, err := req.service.Backend.Machine(req.principal, id)
	if err == nil && req.readsLive {
		req.readsLive = false
		req.system, req.target = m.ID(), m // for the audit record if the read fails
		m, err = m.Refresh(req.r.Context())
	}
	if err != nil {
		return nil, err
	}
	req.system, req.target = m.ID(), m
	return m, nil
}

func (req *request) machineContent(id SystemID, build builder) (content, error) {
	m, err := req.machineByID(id)
	if err != nil {
		return content{}, err
	}
	if req.confirmsOff && req.route.reportsPower {
		m = m.ConfirmPower(req.r.Context())
	}
	key := req.r.URL.Path
	if id != m.ID() {
		key += "\x00" + string(m.ID()) // an alias: the canonical ID in the body may differ between callers
	}
	version := m.Version()
	version.Service += req.service.consoles.switches.Load()
	return content{key: key, version: version, build: func() (resource, error) {
		return build(req.service, m.Describe(), req.vars)
	}}, nil
}

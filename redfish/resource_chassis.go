package redfish

import (
	"errors"
	"strings"

	"github.com/kubevirt-redfish/kubevirt-redfish/auth"
)

type chassis struct {
	head
	Description  string       `json:"Description,omitempty"`
	ChassisType  string       `json:"ChassisType"`
	Manufacturer *string      `json:"Manufacturer"`
	Model        *string      `json:"Model"`
	SKU          *string      `json:"SKU"`
	SerialNumber *string      `json:"SerialNumber"`
	UUID         *string      `json:"UUID,omitempty"`
	PowerState   PowerState   `json:"PowerState"`
	Status       statusBody   `json:"Status"`
	Links        chassisLinks `json:"Links"`
}

// machineChassisBody is the chassis of one VM.
type machineChassisBody struct {
	chassis
	identification
}

// rackChassisBody is a configured chassis. It stands for many VMs, so it has nothing writable.
type rackChassisBody struct {
	chassis
	AssetTag  *string   `json:"AssetTag"` // always null
	Writeable [0]string `json:"@Redfish.WriteableProperties"`
}

type chassisLinks struct {
	Systems  []link `json:"ComputerSystems"`
	Managers []link `json:"ManagedBy"`
	Contains []link `json:"Contains,omitempty"`
}

// chassisCollection lists the caller's configured chassis, then each VM's.
func chassisCollection(req *request) (content, error) {
	configured, err := req.service.Backend.Chassis(req.principal)
	if err != nil {
		return content{}, err
	}
	all, err := req.service.Backend.Machines(req.principal)
	if err != nil {
		return content{}, err
	}
	key := []string{chassisURI, req.principal.Grants.Key()}
	var names []auth.ChassisName
	for i := range configured {
		if _, err := req.service.Backend.Machine(req.principal, SystemID(configured[i].Name)); errors.Is(err, ErrNotFound) {
			names = append(names, configured[i].Name)
			key = append(key, string(configured[i].Name))
		}
	}
	return content{key: strings.Join(key, "\x00"), version: all.Version, build: func() (resource, error) {
		members := append(linksTo(chassisURI, names), linksTo(chassisURI, all.IDs)...)
		return newCollection(chassisURI, schemaChassisCollection, "Chassis", members), nil
	}}, nil
}

// chassisByID prefers a VM's chassis to a configured one of the same name.
func chassisByID(req *request) (content, error) {
	result, err := req.machineContent(SystemID(req.vars["ChassisId"]), machineChassis)
	if !errors.Is(err, ErrNotFound) {
		return result, err
	}
	found, err := req.configuredChassis()
	if err != nil {
		return content{}, err
	}
	return content{key: req.configuredKey(found), version: found.Machines.Version, build: func() (resource, error) {
		return rackChassisBody{chassis: rackChassis(found)}, nil
	}}, nil
}

func machineChassis(_ *Service, m *System, _ map[string]string) (resource, error) {
	uri := chassisURI + "/" + string(m.ID)
	return machineChassisBody{identification: newIdentification(m), chassis: chassis{
		head:        newHead(uri, schemaChassis, "Chassis of "+string(m.ID)),
		ChassisType: "StandAlone", Manufacturer: optional(m.Manufacturer), Model: optional(m.Model), SKU: optional(m.SKU),
		SerialNumber: optional(m.SerialNumber), UUID: optional(m.UUID),
		PowerState: m.Power, Status: newStatusBody(uri, m.Status),
		Links: chassisLinks{Systems: []link{{systemURI(m.ID)}}, Managers: []link{{managerURI(m.ID)}}},
	}}, nil
}

// patchChassis changes the asset tag and the indicator that a VM's chassis shares with its system.
func patchChassis(req *request) error {
	m, err := req.machineByID(SystemID(req.vars["ChassisId"]))
	switch {
	case errors.Is(err, ErrNotFound): // a configured chassis, if any
		return req.servePatch(writable{}, func() error { return nil })
	case err != nil:
		return err
	}
	var change Change
	return req.servePatch(change.identificationSetters(), func() error { return req.configure(m, change) })
}

// rackChassis renders a configured chassis.
func rackChassis(c *Chassis) chassis {
	return chassis{
		head:        newHead(chassisURI+"/"+string(c.Name), schemaChassis, string(c.Name)),
		Description: c.Description, ChassisType: "RackMount", Manufacturer: optional(vendor), Model: optional(product),
		PowerState: PowerOn, Status: statusOK,
		Links: chassisLinks{
			Systems: linksTo(systemsURI, c.Machines.IDs), Managers: linksTo(managersURI, c.Machines.IDs),
			Contains: linksTo(chassisURI, c.Machines.IDs),
		},
	}
}

// chassisSystems lists a configured chassis's systems at the legacy implementation's URI.
func chassisSystems(req *request) (content, error) {
	found, err := req.configuredChassis()
	if err != nil {
		return content{}, err
	}
	uri := chassisURI + "/" + string(found.Name) + "/Systems"
	return content{key: req.configuredKey(found) + "/Systems", version: found.Machines.Version, build: func() (resource, error) {
		return newCollection(uri, schemaComputerSystemCollection, "Computer Systems", linksTo(systemsURI, found.Machines.IDs)), nil
	}}, nil
}

// configuredKey returns a cache key that includes the grants, because system IDs depend on the caller.
func (req *request) configuredKey(found *Chassis) string {
	return chassisURI + "/" + string(found.Name) + "\x00/configured\x00" + req.principal.Grants.Key()
}

// configuredChassis returns the chassis in the URI, or ErrNotFound if it is not granted.
func (req *request) configuredChassis() (*Chassis, error) {
	all, err := req.service.Backend.Chassis(req.principal)
	if err != nil {
		return nil, err
	}
	for i := range all {
		if string(all[i].Name) == req.vars["ChassisId"] {
			return &all[i], nil
		}
	}
	return nil, ErrNotFound
}

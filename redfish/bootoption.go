package redfish

import (
	"cmp"
	"encoding/json"
	"fmt"
	"hash/fnv"
	"math"
	"slices"
)

type bootOption struct {
	head
	Reference   string     `json:"BootOptionReference"`
	DisplayName string     `json:"DisplayName"`
	Enabled     bool       `json:"BootOptionEnabled"`
	Alias       BootSource `json:"Alias"`
	Writeable   []string   `json:"@Redfish.WriteableProperties"`
}

// bootOptionIDs are the names of the boot candidates in their order. As UEFI's, a name stays with its device whatever
// place that has: it is a hash of the device's name, the next free number when two devices have the same.
func bootOptionIDs(m *System) []string {
	ids := make([]string, len(m.Boot.Devices))
	taken := map[uint16]bool{}
	for _, i := range byName(m.Boot.Devices) {
		number := m.Boot.Devices[i].number()
		for taken[number] {
			number++
		}
		taken[number] = true
		ids[i] = fmt.Sprintf("Boot%04X", number)
	}
	return ids
}

// byName are the positions of the devices in the order of their names, which does not depend on the boot order.
func byName(devices []BootDevice) []int {
	positions := make([]int, len(devices))
	for i := range positions {
		positions[i] = i
	}
	slices.SortFunc(positions, func(a, b int) int {
		return cmp.Or(cmp.Compare(devices[a].Source, devices[b].Source), cmp.Compare(devices[a].ID, devices[b].ID))
	})
	return positions
}

func (d *BootDevice) number() uint16 {
	hash := fnv.New32a()
	_, _ = hash.Write([]byte(string(d.Source) + "/" + d.ID)) // never fails
	sum := hash.Sum32()
	return uint16(sum>>16) ^ uint16(sum&math.MaxUint16)
}

func bootOptionCollection(_ *Service, m *System, _ map[string]string) (resource, error) {
	uri := systemURI(m.ID) + "/BootOptions"
	return newCollection(uri, schemaBootOptionCollection, "Boot Options", linksTo(uri, bootOptionIDs(m))), nil
}

func bootOptionResource(_ *Service, m *System, vars map[string]string) (resource, error) {
	for i, id := range bootOptionIDs(m) {
		if id != vars["BootOptionId"] {
			continue
		}
		device := m.Boot.Devices[i]
		return bootOption{
			head:      newHead(systemURI(m.ID)+"/BootOptions/"+id, schemaBootOption, "Boot Option "+id),
			Reference: id, DisplayName: string(device.Source) + " " + device.ID, Enabled: true, Alias: device.Source,
			Writeable: bootOptionWritable.names(""),
		}, nil
	}
	return nil, ErrNotFound
}

// patchBootOption takes the one value that every boot option has: a device that is no boot candidate has none.
func patchBootOption(c *call) error {
	return c.modify(bootOptionWritable, func() error { return nil })
}

var bootOptionWritable = writable{"BootOptionEnabled": func(value json.RawMessage) MessageID {
	var enabled *bool
	switch err := json.Unmarshal(value, &enabled); {
	case err != nil || enabled == nil:
		return MsgPropertyValueTypeError
	case !*enabled:
		return MsgPropertyValueNotInList
	}
	return ""
}}

// bootNextID is the name of the boot option that BootNext has; empty without one, and while its device is away.
func bootNextID(m *System) string {
	if i := slices.Index(m.Boot.Devices, m.Boot.Next); i >= 0 {
		return bootOptionIDs(m)[i]
	}
	return ""
}

// bootNextSetter takes the name of a boot option, or null or "" for none.
func bootNextSetter(into **BootDevice, m *System) setter {
	return func(value json.RawMessage) MessageID {
		var id string
		if err := json.Unmarshal(value, &id); err != nil {
			return MsgPropertyValueTypeError
		}
		switch i := slices.Index(bootOptionIDs(m), id); {
		case i >= 0:
			*into = &m.Boot.Devices[i]
		case id != "":
			return MsgPropertyValueNotInList
		case bootNextID(m) != "":
			*into = &BootDevice{}
		}
		return ""
	}
}

// bootOrderSetter takes the names of all boot options in a new order.
func bootOrderSetter(into *[]string, m *System) setter {
	return func(value json.RawMessage) MessageID {
		var wanted []string
		if err := json.Unmarshal(value, &wanted); err != nil || wanted == nil {
			return MsgPropertyValueTypeError
		}
		known := bootOptionIDs(m)
		order := make([]string, 0, len(known))
		for _, id := range wanted {
			if i := slices.Index(known, id); i >= 0 && !slices.Contains(order, m.Boot.Devices[i].ID) {
				order = append(order, m.Boot.Devices[i].ID)
			}
		}
		if len(order) != len(known) || len(wanted) != len(known) {
			return MsgPropertyValueNotInList
		}
		if !slices.Equal(wanted, known) {
			*into = order
		}
		return ""
	}
}

package redfish

import "github.com/kubevirt-redfish/kubevirt-redfish/auth"

// quota limits long-lived connections of one kind on a replica.
type quota struct{ total, perUser int }

// holder is whose quota a connection counts against.
type holder struct {
	owner  auth.Owner
	tenant string // see [auth.Grants.Places]
}

func holderOf(principal *auth.Principal) holder {
	return holder{principal.Owner(), principal.Grants.Places()}
}

// usage counts open connections from the view of one caller.
type usage struct{ own, tenant, all int }

// count adds a connection of other.
func (u *usage) count(caller, other holder) {
	u.all++
	if other.tenant == caller.tenant {
		u.tenant++
	}
	if other.owner == caller.owner {
		u.own++
	}
}

// hasRoom admits a tenant only while it holds fewer connections than remain free, so that it cannot lock others out.
func (q quota) hasRoom(u usage) bool { return u.own < q.perUser && u.tenant < q.total-u.all }

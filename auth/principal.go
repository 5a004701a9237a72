package auth

import (
	"crypto/sha256"
	"encoding/hex"
)

// UserName is the name of an account, as in ManagerAccount.UserName.
type UserName string

// ChassisName is the name of a configured [Chassis].
type ChassisName string

// AllChassis grants every chassis and service-wide operations.
const AllChassis ChassisName = "*"

// Principal is the authenticated caller. It is a copy, so account changes do not affect running requests.
type Principal struct {
	User   UserName
	Role   Role
	Grants Grants
	// Session is empty unless the request used a session token.
	Session SessionID
	// Identity is set for cluster users, whose RBAC permissions decide which VMs they may change.
	Identity *Identity
	// MustChangePassword blocks every other operation.
	MustChangePassword bool
}

// Owner identifies who owns a session, stream or audit entry, and so may read it. The user name is not enough: a per-VM
// user is named after one VM, but its password may cover more or, later, different ones.
type Owner string

// Owner returns the owner of what the caller creates.
func (p *Principal) Owner() Owner {
	if _, perVM := machineUserName(p.User); !perVM || p.Identity != nil {
		return Owner(p.User)
	}
	const hashLen = 12
	hash := sha256.Sum256([]byte(p.Grants.Key()))
	return Owner(p.User) + "#" + Owner(hex.EncodeToString(hash[:hashLen]))
}

// CanAll reports whether the caller has the privilege and is granted all chassis.
func (p *Principal) CanAll(privilege Privilege) bool { return p.Grants.All() && p.Role.Can(privilege) }

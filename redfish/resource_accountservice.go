package redfish

import (
	"time"

	"github.com/kubevirt-redfish/kubevirt-redfish/auth"
)

type accountService struct {
	head
	Enabled      bool       `json:"ServiceEnabled"`
	Status       statusBody `json:"Status"`
	Local        string     `json:"LocalAccountAuth"`
	Basic        string     `json:"HTTPBasicAuth"`
	Types        []string   `json:"SupportedAccountTypes"`
	MinPassword  int        `json:"MinPasswordLength"`
	MaxPassword  int        `json:"MaxPasswordLength"`
	Threshold    int        `json:"AccountLockoutThreshold"`
	Duration     int        `json:"AccountLockoutDuration"`          // seconds
	ResetAfter   int        `json:"AccountLockoutCounterResetAfter"` // seconds
	ResetEnabled bool       `json:"AccountLockoutCounterResetEnabled"`
	Logging      int        `json:"AuthFailureLoggingThreshold"`
	Accounts     link       `json:"Accounts"`
	Roles        link       `json:"Roles"`
	PrivilegeMap link       `json:"PrivilegeMap"`
}

var accountTypes = []string{"Redfish"}

func accountServiceResource(*Service) resource {
	const seconds = int(auth.LockoutDuration / time.Second)
	return accountService{
		head:    newHead(accountServiceURI, schemaAccountService, "Account Service"),
		Enabled: true, Status: statusOK, Local: "Enabled", Basic: "Enabled", Types: accountTypes,
		MinPassword: auth.MinPasswordLength, MaxPassword: auth.MaxPasswordLength,
		Threshold: auth.LockoutThreshold, Duration: seconds, ResetAfter: seconds, ResetEnabled: true, Logging: 1,
		Accounts: link{accountsURI}, Roles: link{rolesURI}, PrivilegeMap: link{privilegeMapURI},
	}
}

package redfish

import (
	"encoding/json"
	"errors"
	"log/slog"
	"net/http"
	"slices"
	"time"

	"github.com/kubevirt-redfish/kubevirt-redfish/auth"
	"github.com/kubevirt-redfish/kubevirt-redfish/internal/text"
)

type accountService struct {
	head
	Enabled      bool              `json:"ServiceEnabled"`
	Status       statusBody        `json:"Status"`
	Local        string            `json:"LocalAccountAuth"`
	Basic        string            `json:"HTTPBasicAuth"`
	Types        []string          `json:"SupportedAccountTypes"`
	MinPassword  int               `json:"MinPasswordLength"`
	MaxPassword  int               `json:"MaxPasswordLength"`
	Threshold    int               `json:"AccountLockoutThreshold"`
	Duration     int               `json:"AccountLockoutDuration"`          // seconds
	ResetAfter   int               `json:"AccountLockoutCounterResetAfter"` // seconds
	ResetEnabled bool              `json:"AccountLockoutCounterResetEnabled"`
	Logging      int               `json:"AuthFailureLoggingThreshold"`
	Accounts     link              `json:"Accounts"`
	Roles        link              `json:"Roles"`
	PrivilegeMap link              `json:"PrivilegeMap"`
	Oem          accountServiceOem `json:"Oem,omitzero"`
}

// accountServiceOem names the chassis that an account can be granted. The Chassis collection mixes them with those of the
// VMs, and leaves out one that has the name of a VM.
type accountServiceOem struct {
	KubeVirt accountServiceKubeVirt `json:"KubeVirt"`
}

type accountServiceKubeVirt struct {
	ODataType string             `json:"@odata.type"`
	Chassis   []auth.ChassisName `json:"Chassis"`
}

var accountTypes = []string{"Redfish"}

// accountServiceResource leaves out the chassis while the backend is not ready, because accounts work without it.
func accountServiceResource(req *request) (content, error) {
	return content{build: func() (resource, error) {
		body := newAccountService()
		if names, err := req.chassisNames(); err == nil {
			body.Oem.KubeVirt = accountServiceKubeVirt{ODataType: oemType("AccountService"), Chassis: names}
		}
		return body, nil
	}}, nil
}

// chassisNames returns the configured chassis that are granted to the caller.
func (req *request) chassisNames() ([]auth.ChassisName, error) {
	configured, err := req.service.Backend.Chassis(req.principal)
	if err != nil {
		return nil, err
	}
	names := make([]auth.ChassisName, len(configured))
	for i := range configured {
		names[i] = configured[i].Name
	}
	return names, nil
}

func newAccountService() accountService {
	const seconds = int(auth.LockoutDuration / time.Second)
	return accountService{
		head:    newHead(accountServiceURI, schemaAccountService, "Account Service"),
		Enabled: true, Status: statusOK, Local: "Enabled", Basic: "Enabled", Types: accountTypes,
		MinPassword: auth.MinPasswordLength, MaxPassword: auth.MaxPasswordLength,
		Threshold: auth.LockoutThreshold, Duration: seconds, ResetAfter: seconds, ResetEnabled: true, Logging: 1,
		Accounts: link{accountsURI}, Roles: link{rolesURI}, PrivilegeMap: link{privilegeMapURI},
	}
}

type managerAccount struct {
	head
	Description string              `json:"Description,omitempty"`
	UserName    auth.UserName       `json:"UserName"`
	Password    *string             `json:"Password"` // write-only: always null
	RoleID      auth.Role           `json:"RoleId"`
	Enabled     bool                `json:"Enabled"`
	Locked      bool                `json:"Locked"`
	MustChange  bool                `json:"PasswordChangeRequired"`
	Types       []string            `json:"AccountTypes"`
	Links       managerAccountLinks `json:"Links"`
	Oem         managerAccountOem   `json:"Oem"`
	Writeable   []string            `json:"@Redfish.WriteableProperties"`
}

// managerAccountOem holds the chassis grants, which have no standard property.
type managerAccountOem struct {
	KubeVirt managerAccountKubeVirt `json:"KubeVirt"`
}

type managerAccountKubeVirt struct {
	ODataType string             `json:"@odata.type"`
	Chassis   []auth.ChassisName `json:"Chassis"`
	Writeable []string           `json:"@Redfish.WriteableProperties"`
}

type managerAccountLinks struct {
	Role link `json:"Role"`
}

func accountURI(name auth.UserName) string { return accountsURI + "/" + string(name) }

func (s *Service) accountResource(a *auth.Account) managerAccount {
	w := new(accountChange).setters(a)
	body := managerAccount{
		head: newHead(accountURI(a.Name), schemaManagerAccount, "Account of "+string(a.Name)), UserName: a.Name, RoleID: a.Role,
		Enabled: !a.Disabled, Locked: s.Accounts.Locked(a), MustChange: a.MustChangePassword, Types: accountTypes,
		Links:     managerAccountLinks{Role: link{roleURI(a.Role)}},
		Oem:       managerAccountOem{managerAccountKubeVirt{oemType("ManagerAccount"), append([]auth.ChassisName{}, a.Grants.Names()...), w.names("Oem/KubeVirt")}},
		Writeable: w.names(""),
	}
	if a.Configured {
		body.Description = "Defined in the service configuration. Change it there."
	}
	return body
}

// accountCollection lists the accounts that the caller may read.
func accountCollection(req *request) (content, error) {
	return content{build: func() (resource, error) {
		var names []auth.UserName
		for _, a := range req.service.Accounts.List() {
			if ownerOrUsers.allows(&req.principal, auth.Owner(a.Name)) {
				names = append(names, a.Name)
			}
		}
		return newCollection(accountsURI, schemaManagerAccountCollection, "Accounts", linksTo(accountsURI, names)), nil
	}}, nil
}

func accountName(req *request) auth.UserName { return auth.UserName(req.vars["ManagerAccountId"]) }

func accountOwner(req *request) auth.Owner { return auth.Owner(accountName(req)) }

func accountByID(req *request) (content, error) {
	found, ok := req.service.Accounts.Find(accountName(req))
	if !ok {
		return content{}, ErrNotFound
	}
	return content{build: func() (resource, error) { return req.service.accountResource(&found), nil }}, nil
}

// accountChange is a parsed POST or PATCH body.
type accountChange struct {
	name       *auth.UserName
	password   *string
	role       *auth.Role
	enabled    *bool
	locked     *bool
	mustChange *bool
	chassis    *[]auth.ChassisName
}

const chassisProperty = "Oem/KubeVirt/Chassis"

// commonSetters serve both POST and PATCH. Setting Locked to false clears lockouts.
func (a *accountChange) commonSetters() writable {
	return writable{
		"RoleId": enumSetter(&a.role, auth.Roles), "Enabled": valueSetter(&a.enabled), "PasswordChangeRequired": nullableSetter(&a.mustChange),
		chassisProperty: valueSetter(&a.chassis), "Locked": falseSetter(&a.locked), "Password": stringSetter(auth.ValidLength, &a.password),
	}
}

// setters returns the writable properties. A configured account can only be unlocked.
func (a *accountChange) setters(account *auth.Account) writable {
	if account.Configured {
		return writable{"Locked": falseSetter(&a.locked)}
	}
	return a.commonSetters()
}

// checkChassis accepts "*", configured chassis, and those that the account already has.
func (a *accountChange) checkChassis(req *request, granted auth.Grants) error {
	if a.chassis == nil {
		return nil
	}
	configured, err := req.chassisNames()
	if err != nil {
		return err
	}
	allowed := append([]auth.ChassisName{auth.AllChassis}, configured...)
	for _, name := range *a.chassis {
		if !slices.Contains(allowed, name) && !slices.Contains(granted.Names(), name) {
			sent, _ := json.Marshal(*a.chassis) // strings always encode
			rejection := propertyError(MsgPropertyValueNotInList, chassisProperty, sent)
			rejection.Detail = allowedHint("Each chassis", text.Strings(allowed))
			return rejection
		}
	}
	return nil
}

// apply updates the account. A nil password leaves it unchanged.
func (a *accountChange) apply(account *auth.Account, password *auth.Password) {
	if password != nil {
		account.Password, account.MustChangePassword = *password, false
	}
	if a.role != nil {
		account.Role = *a.role
	}
	if a.enabled != nil {
		account.Disabled = !*a.enabled
	}
	if a.mustChange != nil {
		account.MustChangePassword = *a.mustChange
	}
	if a.chassis != nil {
		account.Grants = auth.NewGrants(*a.chassis...)
	}
}

// auditAttrs returns the new values that decide what the account may do.
func (a *accountChange) auditAttrs() []slog.Attr {
	var attrs []slog.Attr
	if a.role != nil {
		attrs = append(attrs, slog.String("role", string(*a.role)))
	}
	if a.enabled != nil {
		attrs = append(attrs, slog.Bool("enabled", *a.enabled))
	}
	if a.chassis != nil {
		attrs = append(attrs, slog.Any("chassis", auth.NewGrants(*a.chassis...).Names()))
	}
	return attrs
}

// hashPassword returns the new password, or nil if there is none. A required change must not reuse the old one.
func (a *accountChange) hashPassword(req *request, account *auth.Account) (*auth.Password, error) {
	if a.password == nil {
		return nil, nil
	}
	var previous auth.Password
	if account.MustChangePassword {
		previous = account.Password
	}
	password, err := req.service.Accounts.NewPassword(req.r, *a.password, previous)
	if errors.Is(err, auth.ErrSamePassword) {
		apiErr := propertyError(MsgPropertyValueError, "Password", nil)
		apiErr.Detail = "The new password must differ from the current one."
		return nil, apiErr
	}
	return &password, err
}

// isAccountName accepts URI-safe names except "Members", which is a route.
func isAccountName(name auth.UserName) bool { return auth.ValidName(string(name)) && name != "Members" }

// createAccount grants the new account at most its creator's chassis.
func createAccount(req *request) error {
	var a accountChange
	w := a.commonSetters()
	w["UserName"] = checkedSetter(&a.name, MsgPropertyValueFormat, isAccountName)
	w["AccountTypes"] = checkedSetter(new(*[]string), MsgPropertyValueNotInList, func(types []string) bool { return slices.Equal(types, accountTypes) })
	if err := req.parseCreate(w, "UserName", "Password", "RoleId"); err != nil {
		return err
	}
	if err := a.checkChassis(req, req.principal.Grants); err != nil {
		return err
	}
	req.auditAttrs = append(req.auditAttrs, slog.String("account", string(*a.name)))
	req.auditAttrs = append(req.auditAttrs, a.auditAttrs()...)
	account := auth.Account{Name: *a.name, Grants: req.principal.Grants}
	password, err := a.hashPassword(req, &account)
	if err != nil {
		return err
	}
	a.apply(&account, password)
	if err := req.service.Accounts.Create(req.r.Context(), account); err != nil {
		return accountError(account.Name, err)
	}
	return req.sendCreated(accountURI(account.Name), req.service.accountResource(&account), nil)
}

// patchAccount lets owners change their password. Everything else requires ConfigureUsers.
func patchAccount(req *request) error {
	found, ok := req.service.Accounts.Find(accountName(req))
	if !ok {
		return ErrNotFound
	}
	var a accountChange
	isAdmin := needUsers.allows(&req.principal, "") && !req.principal.MustChangePassword
	w := a.setters(&found)
	for name := range w {
		if name != "Password" && !isAdmin {
			w[name] = func(json.RawMessage) MessageID { return MsgInsufficientPrivilege }
		}
	}
	req.auditAttrs = append(req.auditAttrs, slog.String("account", string(found.Name)))
	return req.servePatch(w, func() error {
		if err := a.checkChassis(req, found.Grants); err != nil {
			return err
		}
		req.auditAttrs = append(req.auditAttrs, a.auditAttrs()...)
		return req.changeAccount(&found, &a)
	})
}

// changeAccount saves the change. Setting a password or disabling the account closes its sessions. Disabling it also
// deletes its subscriptions.
func (req *request) changeAccount(found *auth.Account, a *accountChange) error {
	name := found.Name
	if a.locked != nil {
		req.service.Accounts.Unlock(name)
	}
	if *a == (accountChange{locked: a.locked}) {
		return nil
	}
	password, err := a.hashPassword(req, found)
	if err != nil {
		return err
	}
	err = req.service.Accounts.Change(req.r.Context(), name, func(account *auth.Account) { a.apply(account, password) })
	if err != nil {
		return accountError(name, err)
	}
	if a.enabled != nil && !*a.enabled {
		return req.endAccess(name)
	}
	if password != nil {
		return req.service.Sessions.CloseAll(req.r.Context(), name)
	}
	return nil
}

// endAccess deletes what would otherwise come back with an account of that name.
func (req *request) endAccess(name auth.UserName) error {
	return errors.Join(req.service.Sessions.CloseAll(req.r.Context(), name), req.service.unsubscribe(req.r.Context(), name))
}

func deleteAccount(req *request) error {
	name := accountName(req)
	req.auditAttrs = append(req.auditAttrs, slog.String("account", text.Truncate(string(name), maxShownValue)))
	if err := req.service.Accounts.Remove(req.r.Context(), name); err != nil {
		return accountError(name, err)
	}
	if err := req.endAccess(name); err != nil {
		return err
	}
	req.sendNoContent()
	return nil
}

func accountError(name auth.UserName, err error) error {
	switch {
	case errors.Is(err, auth.ErrNoAccount):
		return ErrNotFound
	case errors.Is(err, auth.ErrAccountExists):
		return &Error{Status: http.StatusConflict, Message: MsgResourceAlreadyExists, Args: []string{schemaManagerAccount.kind(), "UserName", string(name)}, Err: err}
	case errors.Is(err, auth.ErrConfigured):
		return &Error{Status: http.StatusConflict, Message: MsgResourceCannotBeDeleted, Detail: "The account is defined in the service configuration. Remove it there.", Err: err}
	case errors.Is(err, auth.ErrNoAccountStore):
		apiErr := &Error{Status: http.StatusNotImplemented, Message: MsgGeneralError, Err: err}
		if refusal := (*Refusal)(nil); !errors.As(err, &refusal) {
			apiErr.Detail = "Accounts cannot be changed: the service has no namespace to store them in. Run it in a cluster or set --namespace."
		}
		return apiErr
	default:
		return err
	}
}

func (req *request) passwordChangeRequired() error {
	return &Error{Status: http.StatusForbidden, Message: MsgPasswordChangeRequired, Args: []string{accountURI(req.principal.User)}}
}

type role struct {
	head
	RoleID     auth.Role        `json:"RoleId"`
	Predefined bool             `json:"IsPredefined"`
	Assigned   []auth.Privilege `json:"AssignedPrivileges"`
	Oem        []string         `json:"OemPrivileges"`
}

func roleURI(r auth.Role) string { return rolesURI + "/" + string(r) }

func roleCollection(*Service) resource {
	return newCollection(rolesURI, schemaRoleCollection, "Roles", linksTo(rolesURI, auth.Roles))
}

func roleByID(req *request) (content, error) {
	id := auth.Role(req.vars["RoleId"])
	if !slices.Contains(auth.Roles, id) {
		return content{}, ErrNotFound
	}
	return content{key: roleURI(id), build: func() (resource, error) {
		return role{
			head: newHead(roleURI(id), schemaRole, string(id)), RoleID: id, Predefined: true, Assigned: id.Privileges(), Oem: []string{},
		}, nil
	}}, nil
}

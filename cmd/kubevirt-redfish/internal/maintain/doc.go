// Package maintain is the commands of those who look after hosts: status, drain --check, maintain, release and abort.
//
// What they say of control planes is worked out from the cluster's objects by the controllers' own rules, so that it holds
// while no controller runs. It imports the packages of controlplane.
//
// Read first: [Console].
package maintain

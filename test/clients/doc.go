// Package clients has real Redfish clients drive the built program on the simulator: Ironic, Ansible, fence_redfish,
// redfishtool, pyghmi, gofish and bmclib. Run it with `make test-clients`. The tests check the VM, its VMI and the guest's
// boot log, because a client's success proves little. `make test-lab-pool` has Ironic run the example pool on the lab,
// and has Ironic and fence_redfish meet the default reset protection of a control plane.
//
// Read first: install.sh, which provides the Python clients, machine_test.go and fence_test.go. The directory bmclib is
// a module of its own, so that the product does not depend on that library.
package clients

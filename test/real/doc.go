// Package real tests the product, deployed from its manifests, against real virt-handler, libvirt, QEMU, CDI and guests.
// The tests need root and are skipped unless LAB_REAL or LAB_REAL_STATE is set: see test/lab/README.md.
package real

# Three members of 8 cores, 16 GiB and 120 GiB on three hosts, off until an installer powers them on.
apiVersion: kubevirt-redfish.io/v1alpha1
kind: VirtualizedControlPlane
metadata:
  name: prod
spec:
  networks:
    - name: machines
      networkAttachmentDefinition: machines

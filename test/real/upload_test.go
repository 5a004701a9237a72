package real

import (
	"context"
	"crypto/sha256"
	"fmt"
	"os"
	"path/filepath"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/kubevirt-redfish/kubevirt-redfish/cmd/cmdutil/upload"
	"github.com/kubevirt-redfish/kubevirt-redfish/test/internal/harness"
)

const pinnedUploadManifest = `
apiVersion: cdi.kubevirt.io/v1beta1
kind: DataVolume
metadata:
  name: %s
  annotations: {volume.kubernetes.io/selected-node: node-2, cdi.kubevirt.io/storage.usePopulator: "%t"}
spec: {source: {upload: {}}, storage: {storageClassName: lab-local, resources: {requests: {storage: 256Mi}}}}
`

func installerISO() string { return filepath.Join(labState, "image/isos/installer.iso") }

// The server relies on the annotation to fill a WaitForFirstConsumer volume before it restarts a VM.
func TestCDIStoresOnlyACompleteUploadOnTheSelectedNode(t *testing.T) {
	c := prepareCluster(t, gatesOn)
	client, err := upload.NewClient(t.Context(), c.lab.Config, c.namespace, upload.Options{})
	require.NoError(t, err)
	image, err := os.ReadFile(installerISO())
	require.NoError(t, err)

	for name, usePopulator := range map[string]bool{"populator": true, "no-populator": false} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			ctx, cancel := context.WithTimeout(t.Context(), timeout)
			defer cancel()
			create(t, c.namespace, fmt.Sprintf(pinnedUploadManifest, name, usePopulator))
			shrinking := harness.File(t, string(image))
			err := client.Send(ctx, name, openISO(t, shrinking), func(sent int64) {
				if sent > int64(len(image)/2) {
					_ = os.Truncate(shrinking, sent)
				}
			})
			require.ErrorContains(t, err, "the file has changed")

			// Had CDI accepted the first half, the volume would keep it.
			require.NoError(t, client.Send(ctx, name, openISO(t, installerISO()), nil))
			kubectl(t, "-n", c.namespace, "wait", "dv/"+name, "--for=condition=Ready", "--timeout", timeout.String())
			kubectl(t, "-n", c.namespace, "wait", "dv/"+name, "--for=condition=Bound", "--timeout", timeout.String())
			volume := kubectl(t, "-n", c.namespace, "get", "pvc", name, "-o", "jsonpath={.spec.volumeName}")
			require.Equal(t, "node-2", kubectl(t, "get", "pv", volume, "-o", "jsonpath={.spec.nodeAffinity..values[0]}"))
			require.Equal(t, fmt.Sprintf("%x", sha256.Sum256(image)), volumeDigest(t, c.namespace, name, len(image)))
		})
	}
}

func openISO(t *testing.T, path string) *upload.File {
	t.Helper()
	file, err := upload.Open(path)
	require.NoError(t, err)
	t.Cleanup(func() { _ = file.Close() })
	return file
}

const digestPodManifest = `
apiVersion: v1
kind: Pod
metadata: {name: %[1]s}
spec:
  restartPolicy: Never
  securityContext: {runAsUser: 107}
  containers:
    - name: digest
      image: lab.invalid/sh
      args: [-c, "head -c %[2]d /data/disk.img | sha256sum | head -c 64 > /dev/termination-log"]
      volumeMounts: [{name: data, mountPath: /data}]
  volumes: [{name: data, persistentVolumeClaim: {claimName: %[1]s}}]
`

// volumeDigest returns the SHA-256 of the first bytes of a volume. CDI pads an image to the volume's size.
func volumeDigest(t *testing.T, namespace, claim string, size int) string {
	t.Helper()
	create(t, namespace, fmt.Sprintf(digestPodManifest, claim, size))
	kubectl(t, "-n", namespace, "wait", "pod/"+claim, "--for=jsonpath={.status.phase}=Succeeded", "--timeout", timeout.String())
	return kubectl(t, "-n", namespace, "get", "pod", claim, "-o", "jsonpath={.status.containerStatuses[0].state.terminated.message}")
}

package main

import (
	"bytes"
	"encoding/pem"
	"io"
	"path/filepath"
	"time"

	v1 "github.com/google/go-containerregistry/pkg/v1"
	"github.com/google/go-containerregistry/pkg/v1/empty"
	"github.com/google/go-containerregistry/pkg/v1/layout"
	"github.com/google/go-containerregistry/pkg/v1/mutate"
	"github.com/google/go-containerregistry/pkg/v1/tarball"
	"github.com/google/go-containerregistry/pkg/v1/types"
	"golang.org/x/crypto/x509roots/fallback/bundle"
)

// imageArchive returns a tar archive of an OCI image layout. Its only entry is the multi-platform image.
func (r release) imageArchive(binaries []binary) ([]byte, error) {
	var index v1.ImageIndex = empty.Index
	for _, b := range binaries {
		image, err := r.image(b)
		if err != nil {
			return nil, err
		}
		index = mutate.AppendManifests(index, mutate.IndexAddendum{Add: image, Descriptor: v1.Descriptor{Platform: &b.platform}})
	}
	tag := v1.Descriptor{Annotations: map[string]string{"org.opencontainers.image.ref.name": r.version}}
	dir := filepath.Join(r.tempDir, "image")
	if _, err := layout.Write(dir, mutate.AppendManifests(empty.Index, mutate.IndexAddendum{Add: index, Descriptor: tag})); err != nil {
		return nil, err
	}
	return tarDirectory(r.time, dir)
}

// image returns the equivalent of the Containerfile's last stage.
func (r release) image(b binary) (v1.Image, error) {
	layer, err := r.rootLayer(b)
	if err != nil {
		return nil, err
	}
	created := v1.Time{Time: r.time}
	image, err := mutate.ConfigFile(empty.Image, &v1.ConfigFile{
		OS: b.platform.OS, Architecture: b.platform.Architecture, Created: created, RootFS: v1.RootFS{Type: "layers"},
		Config: v1.Config{
			Entrypoint: []string{"/app/" + product}, WorkingDir: "/app", User: "65532:65532",
			ExposedPorts: map[string]struct{}{"8443/tcp": {}, "8080/tcp": {}},
			Labels:       r.labels(),
		},
	})
	if err != nil {
		return nil, err
	}
	image = mutate.ConfigMediaType(mutate.MediaType(image, types.OCIManifestSchema1), types.OCIConfigJSON)
	return mutate.Append(image, mutate.Addendum{Layer: layer, History: v1.History{Created: created, CreatedBy: "make dist"}})
}

func (r release) labels() map[string]string {
	const prefix = "org.opencontainers.image."
	labels := map[string]string{
		prefix + "title":       product,
		prefix + "description": "A Redfish BMC for KubeVirt virtual machines",
		prefix + "source":      "https://github.com/kubevirt-redfish/kubevirt-redfish",
		prefix + "version":     r.version,
	}
	if r.revision != "" {
		labels[prefix+"revision"], labels[prefix+"created"] = r.revision, r.time.Format(time.RFC3339)
	}
	return labels
}

func (r release) rootLayer(b binary) (v1.Layer, error) {
	archive, err := tarGzip(r.time,
		file{"app/", 0o755, nil},
		file{"app/" + licensesName, 0o644, r.licenses},
		file{"app/" + product, 0o755, b.content},
		file{"etc/", 0o755, nil},
		file{"etc/ssl/", 0o755, nil},
		file{"etc/ssl/certs/", 0o755, nil},
		file{"etc/ssl/certs/ca-certificates.crt", 0o644, caCertificates()},
	)
	if err != nil {
		return nil, err
	}
	open := func() (io.ReadCloser, error) { return io.NopCloser(bytes.NewReader(archive)), nil }
	return tarball.LayerFromOpener(open, tarball.WithMediaType(types.OCILayer))
}

// caCertificates returns Mozilla's root certificates as go.mod pins them. The build host's could include private CAs.
// A root that is trusted only with a constraint is left out, because PEM cannot express that.
func caCertificates() (text []byte) {
	for root := range bundle.Roots() {
		if root.Constraint == nil {
			text = append(text, pem.EncodeToMemory(&pem.Block{Type: "CERTIFICATE", Bytes: root.Certificate})...)
		}
	}
	return text
}

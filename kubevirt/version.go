package kubevirt

import (
	"context"
	"time"

	utilversion "k8s.io/apimachinery/pkg/util/version"
	"k8s.io/apimachinery/pkg/version"

	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/kubeapi"
)

const (
	// versionPath needs no RBAC permission.
	versionPath = "/apis/subresources.kubevirt.io/v1/version"
	// versionTTL is how soon a KubeVirt upgrade is noticed.
	versionTTL     = 10 * time.Minute
	versionRetry   = 30 * time.Second
	versionTimeout = 5 * time.Second
)

// KubeVirtVersion returns a version such as "v1.9.0", or "" until it is known.
func (b *Backend) KubeVirtVersion() string {
	if cached := b.version.Load(); cached != nil {
		return *cached
	}
	return ""
}

// pollVersion reads the version until ctx ends.
func (b *Backend) pollVersion(ctx context.Context) {
	timer := time.NewTimer(0)
	defer timer.Stop()
	for {
		select {
		case <-ctx.Done():
			return
		case <-timer.C:
		}
		next := versionTTL
		if err := b.readVersion(ctx); err != nil {
			next = versionRetry
			b.Logger.Debug("failed to read KubeVirt version", "err", err)
		}
		timer.Reset(next)
	}
}

func (b *Backend) readVersion(ctx context.Context) error {
	ctx, cancel := context.WithTimeout(ctx, versionTimeout)
	defer cancel()
	var info version.Info
	if err := kubeapi.Send(ctx, b.client.Raw.Get().AbsPath(versionPath), nil, &info); err != nil {
		return err
	}
	if differences := versionDifferences(info.GitVersion); differences != nil && info.GitVersion != b.KubeVirtVersion() {
		b.Logger.Warn("KubeVirt is older than 1.7, the oldest supported version", "version", info.GitVersion, "differences", differences)
	}
	b.version.Store(&info.GitVersion)
	return nil
}

// versionDifferences lists what works differently on a KubeVirt before 1.7. It returns nil for other versions.
func versionDifferences(text string) []string {
	v, err := utilversion.ParseGeneric(text)
	before := func(release string) bool { return v.LessThan(utilversion.MustParseGeneric(release)) }
	if err != nil || before("0.1") || !before("1.7") { // a development build is v0.0.0
		return nil
	}
	list := []string{"no rebootPolicy: a one-time boot override outlasts the guest's reboot unless the disk is blank"}
	if before("1.6") {
		list = append(list, "no live CD change: InsertMedia and EjectMedia take effect at the next start")
	}
	if before("1.5.3") || !before("1.6") && before("1.6.1") {
		list = append(list, "ForceOff may take the whole termination grace period")
	}
	return list
}

package kubevirt

import (
	"context"
	"encoding/json"
	"time"

	utilversion "k8s.io/apimachinery/pkg/util/version"
	"k8s.io/apimachinery/pkg/version"
)

const (
	// versionPath is KubeVirt's own version, which it tells without asking for any right.
	versionPath = "/apis/subresources.kubevirt.io/v1/version"
	// versionLife is after what time the version is read again, since KubeVirt is updated while we run.
	versionLife = 10 * time.Minute
	// versionRetry is when it is tried again.
	versionRetry = 30 * time.Second
)

// KubeVirtVersion is the version of KubeVirt, as "v1.9.0"; empty until it is known.
func (b *Backend) KubeVirtVersion() string {
	if known := b.version.Load(); known != nil {
		return *known
	}
	return ""
}

// followVersion reads the version until ctx ends.
func (b *Backend) followVersion(ctx context.Context) {
	timer := time.NewTimer(0)
	defer timer.Stop()
	for {
		select {
		case <-ctx.Done():
			return
		case <-timer.C:
		}
		next := versionLife
		if err := b.learnVersion(ctx); err != nil {
			next = versionRetry
			b.Logger.Debug("the version of KubeVirt is not known", "err", err)
		}
		timer.Reset(next)
	}
}

func (b *Backend) learnVersion(ctx context.Context) error {
	ctx, cancel := context.WithTimeout(ctx, probeTimeout)
	defer cancel()
	text, err := b.actor.raw.Get().AbsPath(versionPath).Do(ctx).Raw()
	if err != nil {
		return err //nolint:wrapcheck // it says all
	}
	var told version.Info
	if err := json.Unmarshal(text, &told); err != nil {
		return err //nolint:wrapcheck // likewise
	}
	if differences := versionDifferences(told.GitVersion); differences != nil && told.GitVersion != b.KubeVirtVersion() {
		b.Logger.Warn("KubeVirt is older than 1.7, the oldest supported version", "version", told.GitVersion, "differences", differences)
	}
	b.version.Store(&told.GitVersion)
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

package storage

import (
	"crypto/md5"  //nolint:gosec // a checksum that CDI offers
	"crypto/sha1" //nolint:gosec // a checksum that CDI offers
	"crypto/sha256"
	"crypto/sha512"
	"encoding/hex"
	"errors"
	"fmt"
	"hash"
	"strconv"
	"strings"

	corev1 "k8s.io/api/core/v1"

	"github.com/kubevirt-redfish/kubevirt-redfish/test/lab/programs/guest"
)

var (
	errChecksum = errors.New("checksum mismatch")
	errTooSmall = errors.New("DataVolume too small to contain image")
)

// imageWriter retains only an image's leading bytes, size and digests.
type imageWriter struct {
	limit int64 // capacity in bytes
	size  int64
	head  []byte
	sum   hash.Hash // SHA-256
	check hash.Hash // nil unless the DataVolume names a checksum
	want  string
}

// maxImportSize is the largest image that CDI can import into a PVC. The download goes to a scratch file system, also
// for a Block volume. The worse of XFS and ext4 takes about 64 MiB and 7.5 % of it.
func maxImportSize(pvc *corev1.PersistentVolumeClaim) int64 {
	scratch := pvc.Status.Capacity.Storage().AsApproximateFloat64()
	if mode := pvc.Spec.VolumeMode; mode != nil && *mode == corev1.PersistentVolumeBlock {
		scratch /= 1 - fsOverhead
	}
	return max(0, int64(scratch*0.925)-64<<20)
}

func newImageWriter(pvc *corev1.PersistentVolumeClaim, src map[string]any) (*imageWriter, error) {
	c := &imageWriter{limit: maxImportSize(pvc), sum: sha256.New()}
	checksum, _ := src["checksum"].(string)
	if checksum == "" {
		return c, nil
	}
	algorithm, want, _ := strings.Cut(checksum, ":")
	newHash := map[string]func() hash.Hash{"md5": md5.New, "sha1": sha1.New, "sha256": sha256.New, "sha512": sha512.New}[algorithm]
	if newHash == nil {
		return nil, fmt.Errorf("unsupported checksum %q", checksum)
	}
	c.check, c.want = newHash(), want
	return c, nil
}

func (c *imageWriter) Write(p []byte) (int, error) {
	if missing := guest.ImageHead - len(c.head); missing > 0 {
		c.head = append(c.head, p[:min(missing, len(p))]...)
	}
	c.size += int64(len(p))
	c.sum.Write(p)
	if c.check != nil {
		c.check.Write(p)
	}
	return len(p), nil
}

// annotations verifies the image's size and checksum and returns the annotations for its PVC.
func (c *imageWriter) annotations() (map[string]string, error) {
	if c.size > c.limit {
		return nil, errTooSmall
	}
	if c.check != nil {
		if got := hex.EncodeToString(c.check.Sum(nil)); !strings.EqualFold(got, c.want) {
			return nil, fmt.Errorf("%w: expected %s, got %s", errChecksum, c.want, got)
		}
	}
	out := map[string]string{
		guest.KeyContentSHA256: hex.EncodeToString(c.sum.Sum(nil)),
		guest.KeyContentSize:   strconv.FormatInt(c.size, 10),
	}
	declared, found, err := guest.ImageContent(c.head)
	if found {
		out[guest.KeyContent] = declared.String()
	}
	return out, err
}

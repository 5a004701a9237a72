package importer

import (
	"bytes"
	"fmt"

	"github.com/kubevirt-redfish/kubevirt-redfish/internal/imagesource"
	"github.com/kubevirt-redfish/kubevirt-redfish/internal/iso"
)

// A download that ends without an error can still be a fragment: the file may be in the middle of being replaced, and a
// response without a length may end anywhere. Such a failure is permanent, because the job's size may be out of date. The
// next import measures the source again.

// checkSize compares a size that the source has announced or sent with the one that the server has measured.
func (j *Job) checkSize(size int64) error {
	if j.Size == 0 || size == j.Size {
		return nil
	}
	reason := fmt.Sprintf("The image has changed or is incomplete: it has %d bytes, but had %d when it was checked. Try again when the source is complete.", size, j.Size)
	return &imagesource.Unusable{Reason: reason}
}

// checkComplete judges a download of size bytes that begins with head. It reads an ISO's own size too, because the server
// may have measured nothing, or the same fragment.
func (j *Job) checkComplete(head []byte, size int64) error {
	if size == 0 {
		return &imagesource.Unusable{Reason: "The source returned an empty image."}
	}
	if err := j.checkSize(size); err != nil {
		return err
	}
	defect := iso.CheckComplete(head, size)
	if defect == nil && j.MustBoot { // the fragment may end before the volume descriptors
		_, defect = iso.Inspect(bytes.NewReader(head), size)
	}
	if defect != nil {
		return &imagesource.Unusable{Reason: defect.Error()}
	}
	return nil
}

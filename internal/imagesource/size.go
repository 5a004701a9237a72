package imagesource

import "cmp"

const mebibyte = 1 << 20

// VolumeSize returns the bytes of storage to request for an image, in whole MiB and at least floor (0 means 1 GiB).
//
// CDI downloads into a scratch file system of about this size, also for a Block volume. XFS needs 300 MiB at least and
// keeps about 100 MiB; ext4 keeps about 8 % with its default reserve.
func VolumeSize(image, floor int64) int64 {
	size := image + image/10 + 256*mebibyte
	return max((size+mebibyte-1)/mebibyte*mebibyte, cmp.Or(floor, 1024*mebibyte))
}

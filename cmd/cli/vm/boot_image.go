package vm

import (
	"context"
	"crypto/rand"
	"errors"
	"fmt"
	"strings"

	"github.com/spf13/cobra"

	"github.com/kubevirt-redfish/kubevirt-redfish/cmd/cmdutil"
	"github.com/kubevirt-redfish/kubevirt-redfish/cmd/cmdutil/bmcaccess"
	"github.com/kubevirt-redfish/kubevirt-redfish/cmd/cmdutil/upload"
	"github.com/kubevirt-redfish/kubevirt-redfish/internal/inputfile"
	"github.com/kubevirt-redfish/kubevirt-redfish/internal/text"
	"github.com/kubevirt-redfish/kubevirt-redfish/redfish/oem"
)

// image is the value of --iso.
type image struct {
	// uri is the parameter Image.
	uri string
	// access is for a URL, and the other fields are for a local file.
	access   sourceAccess
	file     *upload.File
	client   *upload.Client
	uploadID string
}

func (i *image) close() {
	if i.file != nil {
		_ = i.file.Close() // it was only read
	}
}

// imageFlags names an image, and the way to download or upload it.
type imageFlags struct {
	iso, proxyURL, proxyCAFile string
	source                     sourceFlags
}

func (f *imageFlags) addTo(cmd *cobra.Command) {
	flags := cmd.Flags()
	flags.StringVar(&f.iso, "iso", "",
		"Boot the ISO at this `URL|FILE`. The cluster downloads a URL itself. "+
			"A local file is uploaded through CDI, the Containerized Data Importer.")
	f.source.addTo(cmd)
	flags.StringVar(&f.proxyURL, "uploadproxy-url", "",
		"Upload a local ISO to CDI's upload proxy at this `URL`. "+
			"By default, the command takes the address from the CDIConfig, or forwards a port.")
	flags.StringVar(&f.proxyCAFile, "uploadproxy-ca-file", "", "Also trust the CAs in this PEM `FILE` for the upload proxy's certificate.")
}

func (f *imageFlags) isURL() bool { return strings.Contains(f.iso, "://") }

// validate also reads the password.
func (f *imageFlags) validate(factory cmdutil.Factory, cmd *cobra.Command) error {
	switch {
	case f.iso == "":
		return errors.New("--iso is required")
	case f.isURL() && oem.LacksBrackets(f.iso):
		return fmt.Errorf("--iso: %s", oem.BracketsHint)
	case f.isURL() && !cmdutil.IsHTTPURL(f.iso):
		return errors.New("--iso must be the path of a file, or an http or https URL without credentials; for a login, use --iso-username")
	case !f.isURL() && f.source != sourceFlags{}:
		return errors.New("--iso-username, --iso-password-file and --iso-insecure apply only if --iso is a URL")
	case f.isURL() && f.proxyURL+f.proxyCAFile != "":
		return errors.New("--uploadproxy-url and --uploadproxy-ca-file apply only if --iso is a file")
	}
	return f.source.load(factory, cmd)
}

// open checks that a file is an image and that the user can upload it. It changes nothing, but may ask for a password.
func (f *imageFlags) open(ctx context.Context, cmd *cobra.Command, c *cmdutil.Connection) (*image, error) {
	if f.isURL() {
		if err := f.source.complete(ctx, cmd); err != nil {
			return nil, err
		}
		return &image{uri: f.iso, access: f.source.sourceAccess}, nil
	}
	if c.Client == nil {
		return nil, fmt.Errorf("--iso: give a URL, because uploading a file %w", bmcaccess.ErrNeedsKubernetes)
	}
	file, err := upload.Open(f.iso)
	if err != nil {
		return nil, cmdutil.UsageError(fmt.Errorf("--iso: %w", err))
	}
	i := &image{uri: oem.UploadImage(text.Printable(file.Name())), file: file, uploadID: rand.Text()}
	if i.client, err = f.newUploadClient(ctx, c); err != nil {
		i.close()
		return nil, err
	}
	return i, nil
}

func (f *imageFlags) newUploadClient(ctx context.Context, c *cmdutil.Connection) (_ *upload.Client, err error) {
	o := upload.Options{ProxyURL: f.proxyURL}
	if f.proxyCAFile != "" {
		if o.ProxyCA, err = inputfile.ReadPEM(f.proxyCAFile); err != nil {
			return nil, cmdutil.UsageError(fmt.Errorf("--uploadproxy-ca-file: %w", err))
		}
	}
	uploader, err := upload.NewClient(ctx, c.Config, c.Namespace, o)
	if errors.Is(err, upload.ErrNoProxy) {
		return nil, fmt.Errorf("%w (see --uploadproxy-url and --uploadproxy-ca-file)", err)
	}
	return uploader, err
}

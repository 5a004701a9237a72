// Package bootaction checks and stores requests for the action KubeVirt.BootImage. Package media then imports the image,
// and the rule [plan.BootActionRule] applies the [model.BootAction], and undoes it if no guest boots the image.
//
// It may import model, plan, kubeapi, apply and media. Read first: [Runner.Begin].
package bootaction

// Package bootaction runs the action KubeVirt.BootImage. A request stores a [model.BootAction] on the VM, package media
// imports its image, and [Runner.Reconcile] then applies it, and undoes it if no guest boots the image.
//
// It may import model, plan, kubeapi, apply and media. Read first: [Runner.Begin], [plan.NextBootActionStep].
package bootaction

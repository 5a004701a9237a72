package informer

import (
	"context"
	"encoding/json"
	"fmt"
	"strconv"
	"strings"
	"sync"
	"time"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/apimachinery/pkg/watch"
	"k8s.io/client-go/rest"
	clientcache "k8s.io/client-go/tools/cache"

	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/kubeapi"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/model"
)

const (
	// pageSize bounds memory use: 250 objects of 12 KiB are about 3 MiB of JSON.
	pageSize = 250
	// maxConcurrentPages bounds memory use at startup, when all namespaces are listed at once. Two are enough to decode
	// one page while the server prepares the next.
	maxConcurrentPages = 2
	// pageTimeout detects a hanging server.
	pageTimeout = time.Minute
)

// source lists and watches one resource in one namespace, and decodes it directly into cached objects.
type source[W any, R model.Object, P model.Wire[W, R]] struct {
	client rest.Interface
	path   string
	// Optional label and field selectors.
	selector, fields string
	// pageSlots is a semaphore that sources share.
	pageSlots chan struct{}
	// onResponse receives the result of each request.
	onResponse func(err error)
	// onList, if set, is called before the first page of each list is requested.
	onList    func()
	staleness *staleness
}

// page is a list of cached objects that a reflector can extract items from.
type page[R model.Object] struct {
	metav1.ListMeta
	Items []R
}

func (p *page[R]) GetObjectKind() schema.ObjectKind { return schema.EmptyObjectKind }
func (p *page[R]) DeepCopyObject() runtime.Object   { return p }

func (s *source[W, R, P]) listWatch() clientcache.ListerWatcher {
	return pagedOnly{&clientcache.ListWatch{ListWithContextFunc: s.list, WatchFuncWithContext: s.watch}}
}

// pagedOnly disables streaming lists. A stream is decoded twice and takes more than twice the CPU time of pages.
type pagedOnly struct{ *clientcache.ListWatch }

// IsWatchListSemanticsUnSupported is called by the reflector.
func (pagedOnly) IsWatchListSemanticsUnSupported() bool { return true }

func (s *source[W, R, P]) list(ctx context.Context, opts metav1.ListOptions) (runtime.Object, error) {
	select {
	case s.pageSlots <- struct{}{}:
		defer func() { <-s.pageSlots }()
	case <-ctx.Done():
		return nil, ctx.Err()
	}
	ctx, cancel := context.WithTimeout(ctx, pageTimeout)
	defer cancel()
	request := s.request().Param("limit", strconv.Itoa(pageSize))
	if opts.Continue != "" {
		request.Param("continue", opts.Continue)
	} else if s.onList != nil { // without a resourceVersion, the list is at least as new as every response so far
		s.onList()
	}
	out, err := s.readPage(ctx, request)
	s.onResponse(err)
	if err != nil {
		return nil, err
	}
	if out.Continue == "" {
		s.staleness.closed()
	}
	return out, nil
}

func (s *source[W, R, P]) readPage(ctx context.Context, request *rest.Request) (*page[R], error) {
	body, err := request.Stream(ctx)
	if err != nil {
		return nil, err
	}
	defer func() { _ = body.Close() }()
	decoded, err := decodePage[W, R, P](body)
	if err != nil {
		return nil, fmt.Errorf("failed to read %s: %w", s.path, err)
	}
	return decoded, nil
}

func (s *source[W, R, P]) request() *rest.Request {
	request := s.client.Get().AbsPath(s.path)
	if s.selector != "" {
		request.Param("labelSelector", s.selector)
	}
	if s.fields != "" {
		request.Param("fieldSelector", s.fields)
	}
	return request
}

func (s *source[W, R, P]) watch(ctx context.Context, opts metav1.ListOptions) (watch.Interface, error) {
	request := s.request().Param("watch", "true").Param("allowWatchBookmarks", "true").Param("resourceVersion", opts.ResourceVersion)
	if opts.TimeoutSeconds != nil {
		request.Param("timeoutSeconds", strconv.FormatInt(*opts.TimeoutSeconds, 10))
	}
	stream, err := request.Stream(ctx)
	s.onResponse(err)
	if err != nil {
		return nil, err
	}
	s.staleness.opened()
	events := &eventDecoder[W, R, P]{stream: kubeapi.NotifyClose(stream, sync.OnceFunc(s.staleness.closed)), json: json.NewDecoder(stream)}
	return watch.NewStreamWatcher(events, apierrors.NewClientErrorReporter(500, "watch", "ClientWatchDecoding")), nil
}

// resourceOf parses the path of a source.
func resourceOf(path string) string { return path[strings.LastIndexByte(path, '/')+1:] }

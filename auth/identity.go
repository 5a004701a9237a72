package auth

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"net/http"
	"net/netip"
	"time"

	lru "github.com/hashicorp/golang-lru/v2"
	"golang.org/x/sync/singleflight"
)

// Identity is a cluster user or service account.
type Identity struct {
	User   UserName
	UID    string
	Groups []string
	Extra  map[string][]string
	// Key is equal only for identities that the cluster authorizes alike.
	Key string
}

// Identities delegates authentication and authorization to the cluster.
type Identities interface {
	// Review resolves a token with one API call. It returns [ErrUnauthenticated] for an invalid token, and another
	// error if the review failed.
	Review(ctx context.Context, token string) (*Identity, error)
	// Sees returns the identity's grants on one VM or, for "", on all. It makes a bounded number of API calls and
	// caches the results briefly.
	Sees(ctx context.Context, identity *Identity, machine string) (Grants, error)
}

const (
	// How long valid and invalid tokens are cached.
	reviewTTL       = 20 * time.Second
	rejectionTTL    = 5 * time.Second
	reviewCacheSize = 4096
	// maxConcurrentReviews limits the load on the API server.
	maxConcurrentReviews = 8
	// reviewTimeout includes the time in the queue.
	reviewTimeout = 10 * time.Second
	// Token length limits. A JWT-shaped Basic password of at least minBasicToken bytes is treated as a token.
	maxToken      = 8 << 10
	minBasicToken = 100
	// maxTokenHeader fits a Basic header with the longest token.
	maxTokenHeader = 12 << 10
)

const bearerPrefix = "Bearer "

// clusterUserPrefix keeps cluster users apart from local ones: a cluster's "admin" must not own the password and
// sessions of the account "admin".
const clusterUserPrefix = "cluster:"

type tokenReviews struct {
	identities Identities
	cache      *lru.Cache[digest, reviewResult]
	flights    singleflight.Group
	queue      *fairQueue
}

// reviewResult has a nil identity for an invalid token.
type reviewResult struct {
	identity *Identity
	expires  time.Time
}

func newTokenReviews(identities Identities) *tokenReviews {
	cache, err := lru.New[digest, reviewResult](reviewCacheSize)
	if err != nil {
		panic(err) // only for a size below one
	}
	return &tokenReviews{identities: identities, cache: cache, queue: newFairQueue(maxConcurrentReviews)}
}

// extractBearer returns a bearer token (RFC 6750, section 2.1).
func extractBearer(h http.Header) (string, bool) {
	header, ok := extractAuthorization(h, bearerPrefix, maxToken+len(bearerPrefix))
	if !ok {
		return "", false
	}
	return header[len(bearerPrefix):], true
}

// extractBasicOrToken is extractBasic with room for a token as the password.
func extractBasicOrToken(h http.Header) (string, bool) {
	return extractAuthorization(h, basicPrefix, maxTokenHeader)
}

// verifyBasicOrToken accepts a token as the password, for Basic-only clients. The user name is then ignored.
func (a *Authenticator) verifyBasicOrToken(r *http.Request, header string) (Principal, error) {
	if len(header) > minBasicToken {
		if _, password, ok := parseBasic(header); ok && looksLikeToken(password) {
			return a.verifyBearer(r, string(password))
		}
	}
	if len(header) > maxBasicHeader {
		return Principal{}, ErrUnauthenticated
	}
	return a.verifyBasic(r, header)
}

// looksLikeToken reports whether text is shaped like a JWT.
func looksLikeToken(text []byte) bool {
	const parts = 3
	return len(text) >= minBasicToken && bytes.HasPrefix(text, []byte("eyJ")) && bytes.Count(text, []byte(".")) == parts-1
}

// verifyBearer asks the cluster for the token's identity and grants. It fails closed.
func (a *Authenticator) verifyBearer(r *http.Request, token string) (Principal, error) {
	if token == "" || len(token) > maxToken {
		return Principal{}, ErrUnauthenticated
	}
	identity, err := a.identify(r.Context(), token, clientAddr(r))
	if err != nil {
		return Principal{}, err
	}
	grants, err := a.reviews.identities.Sees(r.Context(), identity, a.targetID(r))
	if err != nil {
		return Principal{}, fmt.Errorf("failed to review access of %s: %w", identity.User, err)
	}
	return Principal{User: clusterUserPrefix + identity.User, Role: Operator, Grants: grants, Identity: identity}, nil
}

// identify uses the cache, or one review shared by the requests from a client address.
func (a *Authenticator) identify(ctx context.Context, token string, from netip.Addr) (*Identity, error) {
	key := a.digester.sum(token)
	review, ok := a.cachedReview(key)
	if !ok {
		shared := a.reviews.flights.DoChan(string(key[:])+from.String(), func() (any, error) { return a.reviewToken(ctx, key, token, from) })
		select {
		case <-ctx.Done():
			return nil, fmt.Errorf("failed to review token: %w", ctx.Err())
		case result := <-shared:
			if result.Err != nil {
				return nil, fmt.Errorf("failed to review token: %w", result.Err)
			}
			review, _ = result.Val.(reviewResult)
		}
	}
	if review.identity == nil {
		return nil, ErrUnauthenticated
	}
	return review.identity, nil
}

func (a *Authenticator) cachedReview(key digest) (reviewResult, bool) {
	review, ok := a.reviews.cache.Get(key)
	return review, ok && a.now().Before(review.expires)
}

// reviewToken queues a review. It outlives the request, because others may be waiting for it.
func (a *Authenticator) reviewToken(ctx context.Context, key digest, token string, from netip.Addr) (reviewResult, error) {
	ctx, cancel := context.WithTimeout(context.WithoutCancel(ctx), reviewTimeout)
	defer cancel()
	if err := a.reviews.queue.acquire(ctx, from); err != nil {
		return reviewResult{}, err
	}
	defer a.reviews.queue.release()
	if review, ok := a.cachedReview(key); ok { // cached during the wait
		return review, nil
	}
	start := a.now()
	identity, err := a.reviews.identities.Review(ctx, token)
	outcome := reviewResult{identity, start.Add(reviewTTL)}
	if errors.Is(err, ErrUnauthenticated) {
		outcome = reviewResult{expires: start.Add(rejectionTTL)}
	} else if err != nil {
		return reviewResult{}, err
	}
	a.reviews.cache.Add(key, outcome)
	return outcome, nil
}

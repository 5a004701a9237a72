package e2e

import "testing"

// Deprecated: Use the types that these stand for.
type (
	Answer = Response
	Mortal = CrashingProduct
	Rights = ClusterRole
)

// Deprecated: Use [ShippedRole] and [LegacyRole].
const OurRights, DocumentedRights = ShippedRole, LegacyRole

// Deprecated: Use [StartCrashing].
func StartMortal(t testing.TB, c Config, at int) *CrashingProduct {
	t.Helper()
	return StartCrashing(t, c, at)
}

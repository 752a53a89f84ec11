/**
 * Fixes the property test seed before each test file so that `npm test` is deterministic. `npm run
 * fuzz` overrides it with `PROPERTY_SEED`.
 */
import * as fc from 'fast-check';

fc.configureGlobal({ seed: Number(process.env['PROPERTY_SEED'] ?? 20_261_129) });

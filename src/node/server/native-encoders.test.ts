import { expect, test } from 'vitest';

import { Writer } from '#base/codec.ts';
import { nativeUtf8 } from '#node/server/native-encoders.ts';

test.each(['a', 'é', '键', '😀', '\ud800'])('%j is encoded as the engine encodes it', (unit) => {
  const [native, portable] = [new Writer(16, nativeUtf8), new Writer(16)];
  for (const count of [1, 63, 64, 127, 128, 16_384])
    for (const w of [native, portable]) w.text(unit.repeat(count));
  expect(Buffer.compare(native.view(), portable.view())).toBe(0);
});

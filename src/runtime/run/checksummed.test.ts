import { expect, it } from 'vitest';
import { writeBlocks } from '#base/blocks.ts';
import { encodeWith } from '#base/codec.ts';
import { seal, sealBlocks } from '#runtime/run/checksummed.ts';

it.for([[], [0], [1, 127, 128, 0, 300]])('seals blocks like any other bytes (%#)', (sizes) => {
  const blocks = sizes.map((length) => Uint8Array.from({ length }, (_, i) => i + length));
  expect(sealBlocks(blocks)).toEqual(seal(encodeWith(writeBlocks, blocks)));
});

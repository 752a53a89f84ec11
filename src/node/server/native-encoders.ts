/** Node's encoders, which replace the engine's portable ones to record and check requests. */

import { crc32 } from 'node:zlib';

import { shortenerWith, type Shortener } from '#analysis/checker/history/short-value.ts';
import type { NativeUtf8 } from '#base/codec.ts';
import type { Base64Encoder } from '#sim/external-clients/input.ts';

const ENCODER = new TextEncoder();

export const nativeUtf8: NativeUtf8 = (text, out, from) =>
  from + ENCODER.encodeInto(text, out.subarray(from)).written;

export const nativeBase64: Base64Encoder = ({ buffer, byteOffset, length }) =>
  Buffer.from(buffer, byteOffset, length).toString('base64');

export const nativeShortener: Shortener = shortenerWith(crc32);

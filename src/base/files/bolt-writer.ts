/** Writer for bbolt databases. It builds each tree from the leaves up, with full pages. */

import { assertDefined } from '#base/assert.ts';
import { compareBytes, concatBytes, EMPTY_BYTES, utf8, type Bytes } from '#base/bytes.ts';
import {
  BRANCH,
  BUCKET_HEAD,
  checksum,
  ELEMENT_BYTES,
  IS_BUCKET,
  LEAF,
  MAGIC,
  META_BYTES,
  PAGE_HEAD,
  VERSION,
  type BoltPair,
  type BucketSource,
} from '#base/files/bolt-format.ts';
import { COST, workThrough, type Work } from '#base/work.ts';

const PAGE_BYTES = 4096;
const META = 4;
const FREELIST = 16;
const META_PAGES = 2;
const ID_BYTES = 8;
/** A bucket up to this size is stored in its parent's leaf. */
const INLINE_BYTES_MAX = PAGE_BYTES / 4;
/** Like bbolt, keep this many elements together even if they overflow a page. */
const UNSPLIT_ELEMENTS = 4;
/** In a freelist's header, this count means that the first ID holds the actual count. */
const COUNT_MAX = 0xffff;

/** A leaf's pair, or a branch's reference to the child page that starts with `key`. */
interface NodeElement extends BoltPair {
  readonly child?: number;
  readonly flags?: number;
}

const viewOf = (bytes: Bytes): DataView => new DataView(bytes.buffer);
const pagesFor = (bytes: number): number => Math.ceil(bytes / PAGE_BYTES);
const sizeOf = ({ key, value }: NodeElement): number => ELEMENT_BYTES + key.length + value.length;
const nodeSize = (elements: readonly NodeElement[]): number =>
  elements.reduce((sum, element) => sum + sizeOf(element), PAGE_HEAD);

/** Allocates a page, including its overflow pages, and writes its header. */
function newPage(id: number, kind: number, count: number, bytes: number): Bytes {
  const page = new Uint8Array(pagesFor(bytes) * PAGE_BYTES);
  const view = viewOf(page);
  view.setUint32(0, id, true);
  view.setUint16(8, kind, true);
  view.setUint16(10, count, true);
  view.setUint32(12, pagesFor(bytes) - 1, true);
  return page;
}

function nodePage(id: number, kind: number, elements: readonly NodeElement[]): Bytes {
  const page = newPage(id, kind, elements.length, nodeSize(elements));
  const view = viewOf(page);
  let at = PAGE_HEAD;
  let dataAt = at + elements.length * ELEMENT_BYTES;
  for (const { key, value, child, flags = 0 } of elements) {
    const fields =
      child === undefined
        ? [flags, dataAt - at, key.length, value.length]
        : [dataAt - at, key.length, child];
    for (const [i, field] of fields.entries()) view.setUint32(at + 4 * i, field, true);
    page.set(key, dataAt);
    page.set(value, dataAt + key.length);
    at += ELEMENT_BYTES;
    dataAt += key.length + value.length;
  }
  return page;
}

/** Divides one level of a tree into nodes. An empty level has one empty node. */
function* split(elements: Iterable<NodeElement>): Iterable<readonly NodeElement[]> {
  let node: NodeElement[] = [];
  let bytes = PAGE_HEAD;
  for (const element of elements) {
    if (node.length >= UNSPLIT_ELEMENTS && pagesFor(bytes + sizeOf(element)) > pagesFor(bytes)) {
      yield node;
      node = [];
      bytes = PAGE_HEAD;
    }
    node.push(element);
    bytes += sizeOf(element);
  }
  yield node;
}

/** The branch and leaf pages of a file, which follow the meta pages. */
class Trees {
  readonly pages: Bytes[] = [];
  nextId = META_PAGES;

  /** Writes a tree and returns the ID of its root page. */
  *add(elements: Iterable<NodeElement>, kind = LEAF): Work<number> {
    const parents: NodeElement[] = [];
    yield* workThrough(split(elements), (node) => {
      const child = this.nextId;
      const page = nodePage(child, kind, node);
      this.pages.push(page);
      this.nextId += pagesFor(page.length);
      parents.push({ key: node[0]?.key ?? EMPTY_BYTES, value: EMPTY_BYTES, child });
      return node.length * COST.copyRecord + page.length * COST.copyByte;
    });
    return parents.length > 1
      ? yield* this.add(parents, BRANCH)
      : assertDefined(parents[0]?.child, 'root');
  }

  /** Writes a bucket and returns its element in the root bucket. */
  *addBucket({ name, pairs }: BucketSource): Work<NodeElement> {
    const head = new Uint8Array(BUCKET_HEAD);
    const [first = [], second] = split(pairs);
    const bytes = nodeSize(first);
    const isInline = second === undefined && bytes <= INLINE_BYTES_MAX;
    if (!isInline) viewOf(head).setUint32(0, yield* this.add(pairs), true);
    const value = isInline
      ? concatBytes([head, nodePage(0, LEAF, first).subarray(0, bytes)])
      : head;
    return { key: utf8(name), value, flags: IS_BUCKET };
  }
}

/** Writes a freelist at page `id` that lists every page between itself and `end`. */
function freelistPage(id: number, end: number): Bytes {
  const bytes = PAGE_HEAD + (end - id) * ID_BYTES;
  const first = id + pagesFor(bytes);
  const ids = Array.from({ length: end - first }, (_, i) => first + i);
  const page = newPage(id, FREELIST, Math.min(ids.length, COUNT_MAX), bytes);
  const view = viewOf(page);
  for (const [i, field] of (ids.length < COUNT_MAX ? ids : [ids.length, ...ids]).entries())
    view.setUint32(PAGE_HEAD + i * ID_BYTES, field, true);
  return page;
}

function metaPage(id: number, root: number, freelist: number, end: number): Bytes {
  const page = newPage(id, META, 0, PAGE_BYTES);
  const view = viewOf(page);
  // The fields are 32-bit words. bbolt stores transaction N in meta page N modulo 2.
  const words = [MAGIC, VERSION, PAGE_BYTES, 0, root, 0, 0, 0, freelist, 0, end, 0, id];
  for (const [i, word] of words.entries()) view.setUint32(PAGE_HEAD + 4 * i, word, true);
  const sumAt = PAGE_HEAD + META_BYTES;
  view.setBigUint64(sumAt, checksum(page.subarray(PAGE_HEAD, sumAt)), true);
  return page;
}

/**
 * Encodes buckets as a database file.
 * @param bytesMin the size up to which the file is filled with free pages
 */
export function* writeBolt(buckets: readonly BucketSource[], bytesMin = 0): Work<Bytes> {
  const trees = new Trees();
  const elements: NodeElement[] = [];
  for (const bucket of buckets) elements.push(yield* trees.addBucket(bucket));
  const root = yield* trees.add(elements.sort((a, b) => compareBytes(a.key, b.key)));
  const freelist = trees.nextId;
  const end = Math.max(freelist + 1, pagesFor(bytesMin));
  const metas = [0, 1].map((id) => metaPage(id, root, freelist, end));
  const file = new Uint8Array(end * PAGE_BYTES);
  let at = 0;
  yield* workThrough([...metas, ...trees.pages, freelistPage(freelist, end)], (page) => {
    file.set(page, at);
    at += page.length;
    return page.length * COST.copyByte;
  });
  return file;
}

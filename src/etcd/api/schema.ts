/** Schema types for the JSON codecs. The tables are generated in `gen/schema.ts`. */

export type FieldKind =
  | 'bytes'
  | 'string'
  | 'int64'
  | 'uint64'
  | 'uint32'
  | 'bool'
  | 'enum'
  | 'message';

interface FieldBase {
  /** Name in the .proto file, used in JSON output. */
  readonly name: string;
  /** Name in TypeScript, also accepted in JSON input. */
  readonly prop: string;
  readonly repeated?: boolean;
  /** The oneof that contains this field, where it is stored as `{type: prop, value}`. */
  readonly oneof?: string;
}

export type FieldSchema = FieldBase &
  (
    | { readonly kind: Exclude<FieldKind, 'enum' | 'message'>; readonly type?: undefined }
    | {
        readonly kind: 'enum' | 'message';
        /** Full name of the enum or message. */
        readonly type: string;
      }
  );

/** Maps full message names to their fields, in declaration order. */
export type MessageSchemas = Readonly<Record<string, readonly FieldSchema[]>>;
/** Maps full enum names to their value names and numbers. */
export type EnumSchemas = Readonly<Record<string, Readonly<Record<string, number>>>>;

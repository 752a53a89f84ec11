/** Formats values as JSON, loading Kubernetes' field names only if a value needs them. */

import { useEffect, useMemo, useState } from 'react';
import { prettyJson } from '#protocol/data/byte-text.ts';
import { readEnvelope } from '#web/features/data/kubernetes/envelope.ts';
import { objectJson, type Schema } from '#web/features/data/kubernetes/object-json.ts';
import { useActions } from '#web/shared/hooks/playground-context.ts';

/** Returns indented JSON for a JSON value or a Kubernetes object, and undefined for others. */
export function useJsonText(value: Uint8Array | undefined): string | undefined {
  const object = useMemo(() => value && readEnvelope(value), [value]);
  const isObject = object !== undefined;
  const [schema, setSchema] = useState<Schema>();
  const { setLoadFailed } = useActions();
  useEffect(() => {
    if (!isObject) return;
    import('#web/features/data/kubernetes/schema.json').then(
      (module) => setSchema(module.default),
      () => {
        // Without the names, fields are shown by number.
        setSchema({});
        setLoadFailed(true);
      },
    );
  }, [isObject, setLoadFailed]);
  return useMemo(() => {
    if (object === undefined) return value && prettyJson(value);
    return schema === undefined ? '' : objectJson(object, schema);
  }, [value, object, schema]);
}

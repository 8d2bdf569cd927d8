/** Takes back what the door adds to a document, for the sake of keys that earlier releases made by hashing it. */
import { isRunNumber } from '../../../content/schema/compareRuns.ts';
import type { PinnedRun, PlaygroundDocument } from '../../../content/schema/document.ts';
import { isObject } from '../../../engine/contract/values.ts';

/** Release 0.14 stored an id only for one of an example's runs whose label had changed. */
function withoutIdentity<Run extends PinnedRun>(run: Run): Run {
  const keys = Object.keys(run);
  // An id that was read from the file stands before the scenario, and one that the door has added after it.
  const isStored =
    keys.indexOf('design') < keys.indexOf('scenario') &&
    run.design !== (run.label ?? 'first') &&
    !isRunNumber(run.design ?? '');
  // Fields are set to undefined, and not removed, because the hash depends on their order.
  return {
    ...run,
    design: isStored ? run.design : undefined,
    name: undefined,
    colour: undefined,
    own: undefined,
    quoted: undefined,
  };
}

/** The JSON of a document as release 0.14 held it. Other JSON stays as it is. */
export function toFormerForm(json: unknown): unknown {
  if (!isObject(json) || !Array.isArray(json.pinned)) return json;
  const document = json as unknown as PlaygroundDocument;
  const pinned = document.pinned.map(({ chartAliases, ...run }) => ({
    ...withoutIdentity(run),
    ...(run.colour === 0 && { hasFirstColour: true }),
    chartAliases,
  }));
  return { ...withoutIdentity(document), pinned, aside: undefined };
}

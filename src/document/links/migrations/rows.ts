/** Up to release 0.16, a document had at most one row of buttons, as `display.alternatives`. */
import { isObject } from '../../../engine/contract/values.ts';

/** Takes display settings that need not be valid. Those that cannot be converted stay, and get their notice later. */
export function withPresentRows<Display>(display: Display): Display {
  if (!isObject(display) || !isObject(display.alternatives)) return display;
  const { path, label, options, limit } = display.alternatives;
  if (!isObject(options)) return display;
  const row = {
    id: path,
    label,
    options: Object.entries(options).map(([value, text]) => ({
      label: text,
      set: { [String(path)]: value },
    })),
    ...(limit !== undefined && { limit }),
  };
  const entries = Object.entries(display).map((entry) =>
    entry[0] === 'alternatives' ? ['rows', [row]] : entry,
  );
  return Object.fromEntries(entries);
}

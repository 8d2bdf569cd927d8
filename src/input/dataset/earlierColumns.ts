/**
 * Tells whether a scenario that release 0.2 saved would learn from other columns of its dataset in this release.
 */
import type { Choice } from '../../engine/contract/scenario.ts';
import { normalizeText } from '../decode.ts';
import { columnKey } from '../delimited.ts';
import { isMissing, isNumeric } from '../numbers.ts';
import { createReport } from '../report.ts';
import { type DataTable, readDataTable } from '../table.ts';
import { isBoolean } from './columns.ts';
import { selectColumns } from './select.ts';

/**
 * The column that release 0.2 took as the target. In order: the last one if it holds text, one named "target" or
 * "label", the only one with text, and otherwise the last.
 */
function findEarlierTarget({ names, rows }: DataTable): number {
  const last = names.length - 1;
  const textColumns = [...names.keys()].filter(
    (i) =>
      !rows.some(({ cells }) => isNumeric(cells[i]) || isBoolean(cells[i])) &&
      rows.some(({ cells }) => !isMissing(cells[i])),
  );
  const named = names.findLastIndex((name) => /^(?:target|label)$/.test(columnKey(name)));
  if (textColumns.includes(last)) return last;
  if (named >= 0) return named;
  return textColumns.length === 1 && !/^(?:class|y|outcome)$/.test(columnKey(names[last]))
    ? textColumns[0]
    : last;
}

/** How a dataset's columns differ from those of release 0.2, which used every other column as a feature. */
export function compareWithEarlierColumns({ source, table: text }: Choice): {
  hasOtherTarget: boolean;
  omitsFeatures: boolean;
} {
  const unchanged = { hasOtherTarget: false, omitsFeatures: false };
  if (source !== 'table' || typeof text !== 'string') return unchanged;
  try {
    const table = readDataTable(normalizeText(text), createReport());
    const report = createReport();
    const { target, features } = selectColumns(table, {}, report);
    const earlierTarget = findEarlierTarget(table);
    // Release 0.2 refused text in a feature, so such a table has no earlier result.
    const wasRefused = report.fields?.some(
      ({ type }, i) => i !== earlierTarget && (type === 'category' || type === 'text'),
    );
    if (wasRefused) return unchanged;
    return {
      hasOtherTarget: target.index !== earlierTarget,
      omitsFeatures: features.length < table.names.length - 1,
    };
  } catch (error) {
    // Validating the scenario reports an unreadable table.
    if (error instanceof RangeError) return unchanged;
    throw error;
  }
}

import { useEffect } from 'react';
import { locateOption } from '../../../document/comparison.ts';
import { runsOf } from '../../../document/designs.ts';
import type { RankedTable } from '../../../findings/compare/table.ts';
import { useController, usePlayground } from '../context.ts';
import { keyOf } from '../store/offScreen.ts';

/** Gives the headers of ticked runs the reasons why their rows have no figures. `table` is for the present settings. */
export function useReportLacks(path: string, table?: RankedTable): void {
  const { store } = useController();
  const catalog = usePlayground('catalog');
  const document = usePlayground('document');
  useEffect(() => {
    if (!table || document.comparison?.path !== path) return;
    const runs = runsOf(document);
    // An unranked row is not measured for the list, but its run does have a figure.
    const lacking = table.groups
      .flatMap(({ rows }) => rows)
      .filter(({ lack, option }) => lack && !option.unranked);
    const entries = lacking.flatMap(({ lack, option }) => {
      const run = locateOption(catalog, document, path, option.id);
      return run < 0 ? [] : [[keyOf(runs[run]), lack]];
    });
    store.setState({ rowLacks: Object.fromEntries(entries) });
  }, [store, catalog, document, path, table]);
}

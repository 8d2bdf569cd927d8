import { type ReactNode, use, useState } from 'react';
import { splitSlideLegend } from '../../../views/drawing/draw/slideLegend.ts';
import { Legend } from '../../../views/drawing/Legend.tsx';
import {
  createLegendStore,
  type LegendStore,
  LegendStoreContext,
  useMergedLegend,
} from '../../../views/drawing/SharedLegend.tsx';
import './present.css';

/** Collects the legends of the views inside it for one `SlideLegend`. Disabled, it leaves each view its own. */
export function SlideLegendScope({
  enabled = true,
  children,
}: {
  enabled?: boolean;
  children: ReactNode;
}): ReactNode {
  const [store] = useState(createLegendStore);
  return <LegendStoreContext value={enabled ? store : null}>{children}</LegendStoreContext>;
}

function Entries({ store }: { store: LegendStore }): ReactNode {
  const { items, note } = useMergedLegend(store);
  const { shown, rest } = splitSlideLegend(items);
  return (
    <div className="present-legend">
      <Legend items={shown} note={note} folded={rest} />
    </div>
  );
}

/** The one legend of a slide. */
export function SlideLegend(): ReactNode {
  const store = use(LegendStoreContext);
  return store && <Entries store={store} />;
}

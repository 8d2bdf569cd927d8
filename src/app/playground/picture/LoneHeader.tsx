import { type ReactNode, type Ref, useImperativeHandle } from 'react';
import { lineupOf } from '../../../document/lineup.ts';
import { modulesOf } from '../../../document/parameters.ts';
import { shownFamily } from '../../../document/presentation.ts';
import { LargeFigure } from '../../views/drawing/LargeFigure.tsx';
import { useRunStyle } from '../../views/drawing/useRunStyle.ts';
import type { RunHeader } from '../../views/export/draw/header.ts';
import { usePlayground } from '../context.ts';
import { CauseNote } from './CauseNote.tsx';
import { BesideFigures, useHeaders } from './PaneFigures.tsx';
import { buildsDesign } from '../../../content/schema/rows.ts';

/** A run without a name of its own is named after its main module. */
function useRunName(): string {
  const catalog = usePlayground('catalog');
  const document = usePlayground('document');
  const [{ label, standIn }] = lineupOf(catalog, document).names;
  if ((document.name ?? document.label) || (document.pinned.length > 0 && !standIn)) return label;
  const subject = modulesOf(catalog, document.scenario).find(({ path }) => path === shownFamily(document));
  return subject?.description.label ?? label;
}

/** The header of a run that is shown alone. `ref` gets its words, for exports. */
export function LoneHeader({ ref }: { ref: Ref<RunHeader> }): ReactNode {
  const runName = useRunName();
  const figure = useHeaders()(0);
  const { display, name, pinned, view } = usePlayground('document');
  // Its rows say what it is, and its figures need the room.
  const isOnlyDesign = buildsDesign(display) && name === undefined && pinned.length === 0;
  const runStyle = useRunStyle();
  useImperativeHandle(ref, () => ({ run: 0, runName: isOnlyDesign ? '' : runName, header: figure }));
  return (
    <div className="playground-lone-header" style={runStyle(0)} data-has-curve={isOnlyDesign && !view.when}>
      {!isOnlyDesign && <span className="playground-run-name">{runName}</span>}
      <LargeFigure figure={figure} />
      <div className="playground-lone-figures">
        <BesideFigures header={figure} />
      </div>
      <CauseNote run={0} />
    </div>
  );
}

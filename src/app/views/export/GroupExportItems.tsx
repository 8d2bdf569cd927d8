import type { ReactNode } from 'react';
import { useLatest } from '../drawing/useLatest.ts';
import { joinFigures } from './draw/sideBySide.ts';
import { ExportItems } from './ExportItems.tsx';
import type { FigureGroup } from './figureGroup.ts';

const inPageOrder = (a: Element, b: Element): number =>
  a.compareDocumentPosition(b) & Node.DOCUMENT_POSITION_FOLLOWING ? -1 : 1;

/** The formats of all compared pictures as one image. */
export function GroupExportItems({ figures, runs, caption, readHeader }: FigureGroup): ReactNode {
  const joined = useLatest(() => {
    const named = [...figures]
      .sort(([a], [b]) => inPageOrder(a, b))
      .map(([, { runName, figure }], i) => ({
        run: runs[i],
        runName,
        header: readHeader(runs[i]),
        getFigure: figure.current,
      }));
    return joinFigures(named, caption);
  });
  return figures.size > 0 && <ExportItems name="Comparison" figure={joined} />;
}

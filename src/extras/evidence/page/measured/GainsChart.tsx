import { type PointerEvent, type ReactNode, useLayoutEffect, useMemo, useRef, useState } from 'react';
import { createPortal } from 'react-dom';
import { taskKinds } from '../../../../content/measuredTeams/studies.ts';
import { Lazy } from '../../../../app/common/Lazy.tsx';
import { drawSvg } from '../../../../app/views/drawing/draw/svgSurface.ts';
import { FigureFrame } from '../../../../app/views/figure/FigureFrame.tsx';
import { PlotControl } from '../../../../app/views/drawing/PlotControl.tsx';
import { PlotTooltip, TooltipLines } from '../../../../app/views/drawing/PlotTooltip.tsx';
import { usePalette } from '../../../../app/views/drawing/usePalette.ts';
import { pointerPosition, usePlotSize } from '../../../../app/views/drawing/usePlotSize.ts';
import { exportSize } from '../../../../app/views/export/draw/figure.ts';
import { describeResult, describeRow, labelRealTeam, STUDY_COUNT, TITLE } from './draw/describe.ts';
import { drawGains, gainsLegend } from './draw/draw.ts';
import { exportGains } from './draw/figure.ts';
import { findMark, findRow, type GainMark, type GainsSpec, layOutGains, moveMark } from './draw/layout.ts';
import './measured.css';

const DESCRIPTION = 'Each study’s gain, by kind of task.';

const loadSources = async () => (await import('./SourcesDialog.tsx')).SourcesDialog;

export function SourcesLink({ label }: { label: string }): ReactNode {
  const [isOpen, setOpen] = useState(false);
  return (
    <>
      <button type="button" className="link" onClick={() => setOpen(true)}>
        {label}
      </button>
      {isOpen &&
        createPortal(<Lazy load={loadSources} props={{ onClose: () => setOpen(false) }} />, document.body)}
    </>
  );
}

interface GainsChartProps extends GainsSpec {
  /** The page around it has the title and the link to the sources. */
  isBare?: boolean;
}

/** How much real LLM teams gained or lost against one agent, by study and kind of task. */
export function GainsChart({ pairs, real, isBare }: GainsChartProps): ReactNode {
  const palette = usePalette();
  const [plotRef, size] = usePlotSize();
  const svg = useRef<SVGSVGElement>(null);
  // The card describes a mark, or else a row.
  const [{ index, row }, setShown] = useState({ index: -1, row: -1 });
  const [announcement, announce] = useState('');
  const layout = useMemo(() => layOutGains({ pairs, real }, size), [pairs, real, size]);
  const cursor: GainMark | undefined = index < 0 ? undefined : layout.marks.at(index);

  useLayoutEffect(() => {
    if (svg.current && layout.size.width > 0)
      drawSvg(svg.current, layout.size, (surface) => drawGains(surface, palette, layout, cursor));
  }, [palette, layout, cursor]);

  const show = (mark: number): void => setShown({ index: mark, row: -1 });
  function point(event: PointerEvent): void {
    const pointer = pointerPosition(event, size);
    const mark = findMark(layout, pointer);
    setShown({ index: mark, row: mark < 0 ? findRow(layout, pointer) : -1 });
  }
  function onKey(key: string): boolean {
    if (key === 'Escape') show(-1);
    const next = moveMark(layout, index, key);
    if (next === undefined) return false;
    const mark = layout.marks[next];
    const newRow = mark.row === cursor?.row ? [] : describeRow(mark.row).slice(0, 2);
    show(next);
    announce([...newRow, ...describeResult(mark.result)].join('\n'));
    return true;
  }

  const lines = cursor ? describeResult(cursor.result) : row >= 0 && describeRow(row);
  const header = !isBare && {
    heading: TITLE,
    subheading: `${STUDY_COUNT} studies`,
    actions: <SourcesLink label={layout.hasCounts ? `Table of the ${STUDY_COUNT} studies` : 'Sources'} />,
  };
  return (
    <FigureFrame
      className={`viz-chart gains-chart${isBare ? ' compact' : ''}`}
      name={TITLE}
      {...header}
      legend={gainsLegend(palette, layout)}
      announcement={announcement}
      plotRef={plotRef}
      getFigure={(room = exportSize(size)) => exportGains({ pairs, real }, room, palette)}
    >
      <PlotControl
        kind="chart"
        name={DESCRIPTION}
        keyboardHelp="Arrow keys: studies."
        onKey={onKey}
        onBlur={() => show(-1)}
      >
        <svg
          ref={svg}
          className="viz-layer"
          role="img"
          aria-label={DESCRIPTION}
          onPointerDown={point}
          onPointerMove={point}
          onPointerCancel={() => show(-1)}
          // A finger leaves as soon as it is lifted, so its card stays.
          onPointerLeave={(event) => event.pointerType !== 'touch' && show(-1)}
        />
      </PlotControl>
      <ul className="visually-hidden">
        {taskKinds.map(({ id }, i) => (
          <li key={id}>
            {describeRow(i).join(' ')} {real?.kind === id && labelRealTeam(real)[0]}
          </li>
        ))}
      </ul>
      {lines && (
        <PlotTooltip at={cursor ?? { x: layout.plot.x, y: layout.rows[row].top }} size={size}>
          <TooltipLines lines={lines} />
        </PlotTooltip>
      )}
    </FigureFrame>
  );
}

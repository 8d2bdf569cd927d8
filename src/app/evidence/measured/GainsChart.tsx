import { type PointerEvent, type ReactNode, useLayoutEffect, useMemo, useRef, useState } from 'react';
import { createPortal } from 'react-dom';
import { Lazy } from '../../common/Lazy.tsx';
import type { Palette } from '../../views/drawing/draw/palette.ts';
import { drawSvg } from '../../views/drawing/draw/svgSurface.ts';
import { FigureFrame } from '../../views/drawing/FigureFrame.tsx';
import { PlotControl } from '../../views/drawing/PlotControl.tsx';
import { PlotTooltip, TooltipLines } from '../../views/drawing/PlotTooltip.tsx';
import { usePalette } from '../../views/drawing/usePalette.ts';
import { pointerPosition, usePlotSize } from '../../views/drawing/usePlotSize.ts';
import { type ExportableFigure, exportSize } from '../../views/export/draw/figure.ts';
import {
  describeGains,
  describeResult,
  describeRow,
  LIMITS,
  STUDY_COUNT,
  tabulateMeans,
  tabulatePairs,
} from './draw/describe.ts';
import { drawGains, gainsLegend } from './draw/draw.ts';
import {
  findMark,
  findRow,
  type GainMark,
  type GainsLayout,
  type GainsSpec,
  layOutGains,
  moveMark,
} from './draw/layout.ts';
import './measured.css';

const TITLE = 'What was measured';
const SUBTITLE = `Real team minus one agent, in points; ${STUDY_COUNT} studies`;
/** In a lower plot, a study's card would hide the dots, so it goes above them. */
const MIN_HEIGHT_FOR_CARD = 230;

const loadSources = async () => (await import('./SourcesDialog.tsx')).SourcesDialog;

function toExportableFigure({ pairs, real, size }: GainsLayout, palette: Palette): ExportableFigure {
  const layout = layOutGains({ pairs, real }, exportSize(size));
  return {
    title: TITLE,
    caption: `${SUBTITLE}. ${LIMITS}`,
    palette,
    legend: gainsLegend(palette, layout),
    size: layout.size,
    draw: (surface) => drawGains(surface, palette, layout),
    tables: { Data: () => tabulateMeans(), ...(pairs && { Pairs: () => tabulatePairs(pairs) }) },
  };
}

function SourcesLink({ label }: { label: string }): ReactNode {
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

/** How much real LLM teams gained or lost against one agent, by study and kind of task. */
export function GainsChart({ pairs, real }: GainsSpec): ReactNode {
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
    const pointedRow = findRow(layout, pointer);
    setShown({ index: pointedRow < 0 ? findMark(layout, pointer) : -1, row: pointedRow });
  }
  function onKey(key: string): boolean {
    if (key === 'Escape') show(-1);
    const next = moveMark(layout, index, key);
    if (next === undefined) return false;
    show(next);
    announce(describeResult(layout.marks[next].result).join('\n'));
    return true;
  }

  const lines = cursor ? describeResult(cursor.result) : row >= 0 && describeRow(row);
  const card = lines && <TooltipLines lines={lines} />;
  return (
    <FigureFrame
      className="viz-chart gains-chart"
      name={TITLE}
      heading={TITLE}
      subheading={SUBTITLE}
      actions={<SourcesLink label={layout.isLarge ? `Table of the ${STUDY_COUNT} studies` : 'Sources'} />}
      legend={gainsLegend(palette, layout)}
      announcement={announcement}
      plotRef={plotRef}
      getFigure={() => toExportableFigure(layout, palette)}
    >
      <PlotControl
        kind="chart"
        name={describeGains()}
        keyboardHelp="Arrow keys: studies."
        onKey={onKey}
        onBlur={() => show(-1)}
      >
        <svg
          ref={svg}
          className="viz-layer"
          role="img"
          aria-label={describeGains()}
          onPointerDown={point}
          onPointerMove={point}
          onPointerCancel={() => show(-1)}
          // A finger leaves as soon as it is lifted, so its card stays.
          onPointerLeave={(event) => event.pointerType !== 'touch' && show(-1)}
        />
      </PlotControl>
      {card &&
        (size.height < MIN_HEIGHT_FOR_CARD ? (
          <div className="viz-tooltip gains-card" role="tooltip">
            {card}
          </div>
        ) : (
          <PlotTooltip
            at={cursor ?? { x: layout.plot.x, y: layout.plot.y + row * layout.rowHeight }}
            size={size}
          >
            {card}
          </PlotTooltip>
        ))}
    </FigureFrame>
  );
}

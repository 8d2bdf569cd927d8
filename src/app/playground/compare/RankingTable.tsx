import { type ReactNode, useLayoutEffect, useRef } from 'react';
import { locateOption } from '../../../document/comparison.ts';
import { formatPlotted } from '../../../document/format.ts';
import type { Ranking } from '../../../findings/compare/ranking.ts';
import {
  hasRealResults,
  type Order,
  type RankedTable,
  type TableRow,
} from '../../../findings/compare/table.ts';
import { formatNumber } from '../../../engine/contract/format.ts';
import topologyIcons from '../../../worker/topologyIcons.ts';
import { useRunStyle } from '../../views/drawing/useRunStyle.ts';
import { usePlayground, useRunLabels } from '../context.ts';
import { CURVE_SIZE, isSamePlot, traceCurves } from './draw/tinyCurve.ts';
import type { ShownRanking } from './useRanking.ts';

interface RankingTableProps extends ShownRanking {
  table: RankedTable;
  isStale: boolean;
  order: Order;
  /** The ids of the rows that were clicked, and whose runs are still to come. */
  awaited: readonly string[];
  onOrder(order: Order): void;
  onToggle(row: TableRow): void;
  /** The row under the pointer or the focus. */
  onPoint(row?: TableRow): void;
}

const contains = (text: string, part: string): boolean => text.toLowerCase().includes(part.toLowerCase());

/** "Centralized (Team)", while the run on screen has a name of its own. */
function withRunName(name: string, runName?: string): string {
  const isNew = runName !== undefined && !contains(name, runName) && !contains(runName, name);
  return isNew ? `${name} (${runName})` : name;
}

/** A curve in words: its ends. */
function describeCurve({ curve = [] }: TableRow, { axis, measure }: Ranking): string {
  const points = curve.flatMap((mean, i) =>
    mean === null ? [] : `${formatPlotted(mean, measure.unit)} at ${formatNumber(axis.sizes[i])}`,
  );
  return [...new Set([points.at(0), points.at(-1)])].join(', ');
}

function Header({
  ranking,
  order,
  onOrder,
  table,
}: Pick<RankingTableProps, 'ranking' | 'order' | 'onOrder' | 'table'>): ReactNode {
  const { measure, price, axis, rules } = ranking ?? {};
  const directions = {
    result: rules?.better === 'more' ? 'descending' : 'ascending',
    price: 'ascending',
  } as const;
  const column = (by: Order, label: string, span: number): ReactNode => (
    <th scope="col" colSpan={span} aria-sort={by === order ? directions[by] : undefined}>
      <button type="button" title={`Order by this column: ${label}`} onClick={() => onOrder(by)}>
        {label}
      </button>
    </th>
  );
  return (
    <thead>
      <tr>
        {column('result', measure?.label ?? 'Result', 2)}
        {hasRealResults(table) && (
          <th scope="col" title="What real teams of LLM agents scored on this task">
            Real
          </th>
        )}
        {price && column('price', price.label, 1)}
        {axis && axis.sizes.length > 1 && (
          <th
            scope="col"
            className="ranking-curve"
            title={`${axis.label} from ${formatNumber(axis.sizes[0])} to ${formatNumber(Math.max(...axis.sizes))}`}
          >
            {axis.path === 'agents' ? 'By size' : 'Trend'}
          </th>
        )}
      </tr>
    </thead>
  );
}

function TopologyIcon({ id }: { id: string }): ReactNode {
  const { links, agents } = topologyIcons[id] ?? {};
  return (
    <svg className="ranking-icon" viewBox="-16 -16 132 132" aria-hidden="true">
      <path d={links} />
      <path d={agents} />
    </svg>
  );
}

/**
 * Scrolls a row clear of the list's sticky heading and foot. Unlike `scrollIntoView`, it moves only the list, and never
 * the picture or the page around an embed.
 */
function revealRow(row: HTMLElement): void {
  const list = row.closest('.why-place');
  const [heading, foot] = ['header', '.ranking-foot'].map((part) =>
    list?.querySelector(part)?.getBoundingClientRect(),
  );
  if (!list || !heading || !foot) return;
  const { top, bottom } = row.getBoundingClientRect();
  list.scrollTop += Math.max(0, bottom - foot.top) - Math.max(0, heading.bottom - top);
}

/** One row for each option: a tick box, its name, its result, its price and a tiny curve. */
export function RankingTable(props: RankingTableProps): ReactNode {
  const { setup, ranking, table, isStale, awaited, onToggle, onPoint } = props;
  const catalog = usePlayground('catalog');
  const running = usePlayground('document');
  const document = usePlayground('draft') ?? running;
  const labels = useRunLabels();
  const runStyle = useRunStyle();
  const earlier = ranking && props.earlier && isSamePlot(ranking, props.earlier) ? props.earlier : undefined;
  const curves = [ranking, earlier].flatMap((one) => Object.values(one?.rows ?? {}).map((row) => row?.curve));
  const trace = ranking && ranking.axis.sizes.length > 1 ? traceCurves(ranking, curves) : undefined;
  const hasReal = hasRealResults(table);
  const resultColumns = 1 + [hasReal, ranking?.price, trace].filter(Boolean).length;
  const hasOwnNames = running.pinned.length > 0 && !running.comparison;
  const locate = (row: TableRow): number => locateOption(catalog, document, setup.choice.path, row.option.id);
  const listed = table.groups.flatMap(({ rows }) => rows);
  const lastTicked = document.comparison && listed.find((row) => locate(row) === document.pinned.length);
  const lastTickedRow = useRef<HTMLTableRowElement>(null);
  const place = lastTicked && `${lastTicked.option.id} ${listed.indexOf(lastTicked)}`;
  useLayoutEffect(() => {
    if (place && lastTickedRow.current) revealRow(lastTickedRow.current);
  }, [place]);

  function renderFigures(row: TableRow): ReactNode {
    if (!ranking || row.figure === undefined)
      return (
        <td className="ranking-lack" colSpan={resultColumns}>
          {row.lack ?? '…'}
        </td>
      );
    return (
      <>
        <td className="ranking-figure">{row.figure}</td>
        {hasReal && <td>{row.real === undefined ? '–' : formatPlotted(row.real, '%')}</td>}
        {ranking.price && <td>{row.priceText ?? '–'}</td>}
        {trace && (
          <td className="ranking-curve">
            <svg {...CURVE_SIZE} role="img" aria-label={describeCurve(row, ranking) || 'Not measured yet'}>
              <path className="ranking-earlier" d={trace(earlier?.rows[row.option.id]?.curve)} />
              <path d={trace(row.curve)} />
            </svg>
          </td>
        )}
      </>
    );
  }
  function renderRow(row: TableRow): ReactNode {
    const run = locate(row);
    return (
      <tr
        key={row.option.id}
        ref={row === lastTicked ? lastTickedRow : undefined}
        data-ticked={run >= 0}
        data-tied={row.isTied}
        style={run >= 0 ? runStyle(run) : undefined}
        onPointerEnter={({ pointerType }) => pointerType === 'mouse' && onPoint(row)}
      >
        <th scope="row">
          <label>
            <input
              type="checkbox"
              checked={run >= 0 || awaited.includes(row.option.id)}
              onChange={() => onToggle(row)}
              onFocus={({ target }) => target.matches(':focus-visible') && onPoint(row)}
              onBlur={() => onPoint()}
            />
            {setup.choice.path === 'topology' && <TopologyIcon id={row.option.scenario.topology.id} />}
            {withRunName(row.name, hasOwnNames ? labels[run] : undefined)}{' '}
            {row.remark && <small>{row.remark}</small>}
          </label>
        </th>
        {renderFigures(row)}
      </tr>
    );
  }
  return (
    <table
      className="ranking-table"
      aria-label={setup.choice.label}
      data-stale={isStale}
      onPointerLeave={() => onPoint()}
    >
      <Header {...props} />
      {table.groups.map(({ title, rows }) => (
        <tbody key={title ?? ''}>
          {title && (
            <tr>
              <th scope="rowgroup" colSpan={1 + resultColumns}>
                {title}
              </th>
            </tr>
          )}
          {rows.map(renderRow)}
        </tbody>
      ))}
    </table>
  );
}

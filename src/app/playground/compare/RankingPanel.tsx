import { max } from 'd3';
import { type ReactNode, useEffect, useMemo, useRef, useState } from 'react';
import { say } from '../../../content/examples/finding.ts';
import type { SystemChoice } from '../../../document/choices.ts';
import { locateOption } from '../../../document/comparison.ts';
import { formatPlotted } from '../../../document/format.ts';
import { noteActions } from '../../../document/settle.ts';
import {
  listCells,
  type Order,
  type RankedTable,
  type TableRow,
  tabulateRanking,
} from '../../../findings/compare/table.ts';
import { encodeCsv } from '../../../input/csv.ts';
import { Select } from '../../common/controls/Select.tsx';
import { downloadFile } from '../../common/download.ts';
import { focusMainView } from '../../common/focus.ts';
import { showError } from '../../common/store/errors.ts';
import type { SlideCauses } from '../../views/export/draw/slide/slide.ts';
import { useChoices } from '../charts/useChoices.ts';
import { useController, usePlayground } from '../context.ts';
import { useOffersAllControls } from '../host.ts';
import { useSlidePart } from '../slideParts.ts';
import { openRanking } from '../store/comparing.ts';
import { BudgetOffer } from './BudgetOffer.tsx';
import { RankingTable } from './RankingTable.tsx';
import { tickRow } from './store/rankingJobs.ts';
import { type ShownRanking, useRanking } from './useRanking.ts';
import { useReportLacks } from './useReportLacks.ts';
import '../why/whyPanel.css';
import './ranking.css';

/** A slide has a bar for each result, with its price in brackets. */
function toSlide({ setup, ranking }: ShownRanking, { groups, tie, note }: RankedTable): SlideCauses {
  const { measure, price, place } = ranking ?? {};
  const { catalog, document } = setup.scaling;
  const isShown = ({ option }: TableRow): boolean =>
    locateOption(catalog, document, setup.choice.path, option.id) >= 0;
  const longest = max(groups, ({ rows }) => max(rows, ({ mean }) => mean)) ?? 0;
  const rows = groups.flatMap(({ title, rows: members }) => [
    ...(title ? [{ label: `${title}:`, value: '', isShown: members.some(isShown) }] : []),
    ...members.map(({ name, mean, figure, lack = '', priceText, remark, real }, row) => ({
      label: name,
      isShown: isShown(members[row]),
      detail: [priceText, remark, real !== undefined && `real teams ${formatPlotted(real, '%')}`]
        .filter(Boolean)
        .join(', '),
      value: figure ?? lack,
      bar: mean === undefined || longest <= 0 ? undefined : ([0, Math.max(0, mean / longest)] as const),
    })),
  ]);
  return {
    title: [setup.choice.label, place].filter(Boolean).join(', at '),
    subject: price ? `${measure?.label} (${price.label})` : measure?.label,
    rows,
    note: say`${[tie, note].filter(Boolean).join(' ')}`,
  };
}

function Heading({
  choice,
  choices,
  place,
}: {
  choice: SystemChoice;
  choices: readonly SystemChoice[];
  place?: string;
}): ReactNode {
  const controller = useController();
  const isEditor = useOffersAllControls();
  function close(): void {
    // The pressed button goes.
    focusMainView();
    controller.setView({ compare: undefined });
  }
  return (
    <header>
      <h2>
        {isEditor && choices.length > 1 ? (
          <Select
            className={undefined}
            aria-label="What to compare"
            value={choice.path}
            options={choices.map(({ path, label }) => ({ value: path, label }))}
            onChange={(path) => openRanking(controller, path)}
          />
        ) : (
          choice.label
        )}{' '}
        {place && <span>at {place}</span>}
      </h2>
      {isEditor && (
        <button type="button" className="link ranking-done" aria-label="Done comparing" onClick={close}>
          Done
        </button>
      )}
    </header>
  );
}

/** Explains the bracket that joins the tied leaders. A screen reader gets the sentence that names them instead. */
function TieKey({ sentence, hasPrice }: { sentence: string; hasPrice: boolean }): ReactNode {
  return (
    <>
      <span className="ranking-tie" aria-hidden="true">
        No clear lead{hasPrice && '; cheapest first'}
      </span>
      <span className="visually-hidden">{sentence}</span>
    </>
  );
}

function ChoicePanel({
  choice,
  choices,
}: {
  choice: SystemChoice;
  choices: readonly SystemChoice[];
}): ReactNode {
  const controller = useController();
  const isEditor = useOffersAllControls();
  const actionsNote = noteActions(usePlayground('document'));
  const { path } = choice;
  const [expanded, setExpanded] = useState<string>();
  const [order, setOrder] = useState<Order>('result');
  /** The rows that were clicked, and whose runs have not yet come or gone. */
  const [awaited, setAwaited] = useState<readonly string[]>([]);
  const [pointed, setPointed] = useState<TableRow>();
  const { shown, isStale, isBusy, progress, problem, tuning } = useRanking(path, expanded === path);
  const table = useMemo(() => shown && tabulateRanking(shown.setup, shown.ranking, order), [shown, order]);
  const slide = useMemo(
    () => ({
      isBusy: !problem && (isStale || !table?.isComplete),
      causes: shown && table && toSlide(shown, table),
    }),
    [problem, isStale, shown, table],
  );
  useSlidePart('why', slide);
  useReportLacks(path, isStale ? undefined : table);
  const panel = useRef<HTMLDivElement>(null);
  useEffect(() => {
    // The menu is far from the list, so a screen reader would not find what it has opened.
    if (document.activeElement?.matches('[popovertarget], .menu *, .playground-curve > .segments *'))
      panel.current?.focus({ preventScroll: true });
  }, []);

  function toggle({ option: { id } }: TableRow): void {
    if (!shown || awaited.includes(id)) return;
    setAwaited((ids) => [...ids, id]);
    tickRow(controller, shown.setup, id)
      .catch(showError)
      .finally(() => setAwaited((ids) => ids.filter((one) => one !== id)));
  }
  function showFurther(): void {
    panel.current?.focus({ preventScroll: true });
    setExpanded(path);
  }
  function tuneAgain(): void {
    panel.current?.focus({ preventScroll: true });
    tuning?.repeat();
  }
  function download(): void {
    if (!shown?.ranking || !table) return;
    downloadFile('compare.csv', 'text/csv', encodeCsv(listCells(shown.setup, shown.ranking, table)));
  }
  const isMeasuring = !problem && (progress !== undefined || !table);
  const note =
    problem ?? (isMeasuring ? '' : [actionsNote, table?.note, tuning?.note].filter(Boolean).join(' '));
  const further = expanded === path || !shown ? 0 : choice.options.length - shown.setup.options.length;
  return (
    <div
      ref={panel}
      className="why-panel ranking"
      role="group"
      aria-label="Compare"
      aria-busy={isBusy && !problem}
      tabIndex={-1}
    >
      <Heading {...{ choice, choices }} place={shown?.ranking?.place} />
      {shown && table && (
        <RankingTable
          {...shown}
          {...{ table, isStale, order, awaited }}
          onOrder={setOrder}
          onToggle={toggle}
          onPoint={setPointed}
        />
      )}
      <p className="ranking-note muted">
        {note}{' '}
        {tuning && (
          <button type="button" className="link" onClick={tuneAgain}>
            Tune again
          </button>
        )}
      </p>
      <footer>{isEditor && shown && <BudgetOffer {...shown} />}</footer>
      <div className="ranking-foot">
        <p className="muted">
          {isMeasuring && `Measuring…${progress ? ` ${progress.done} of ${progress.total}` : ''}`}
          {!isMeasuring && table?.tie && (
            <TieKey sentence={table.tie} hasPrice={shown?.ranking?.price !== undefined} />
          )}
        </p>
        {further > 0 && (
          <button type="button" className="link" onClick={showFurther}>
            {further} more
          </button>
        )}
        <button
          type="button"
          className="link ranking-csv"
          aria-label="Rows as CSV"
          disabled={isBusy}
          onClick={download}
        >
          CSV
        </button>
        {pointed?.option.tagline && (
          <p className="ranking-tagline muted">
            <b>{pointed.name}:</b> {pointed.option.tagline}
          </p>
        )}
      </div>
    </div>
  );
}

/** The list of Compare: the options of one choice, ranked. One that the scenario no longer has gives way to the first. */
export function RankingPanel(): ReactNode {
  const { compare } = usePlayground('document').view;
  const choices = useChoices();
  const choice = choices.find(({ path }) => path === compare) ?? choices.at(0);
  if (!choice) return <p className="why-panel muted">This system has no alternatives to compare.</p>;
  return <ChoicePanel {...{ choice, choices }} />;
}

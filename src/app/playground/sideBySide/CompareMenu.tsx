import { Plus } from 'lucide-react';
import { type ReactNode, useMemo } from 'react';
import type { ViewName } from '../../../content/schema/document.ts';
import type { SystemChoice } from '../../../document/choices.ts';
import { nameOption, withOption } from '../../../document/options.ts';
import { locateSelected } from '../../../document/selectedRun.ts';
import { Lazy } from '../../common/Lazy.tsx';
import { Menu } from '../../common/Menu.tsx';
import { MenuItem } from '../../common/MenuItems.tsx';
import { useChoices } from '../charts/useChoices.ts';
import { useController, usePlayground } from '../context.ts';
import { openRanking } from '../store/comparing.ts';
import { currentSettings } from '../store/state.ts';
import { keepRun, showAlone, showSideBySide, tabOf } from '../store/views.ts';

export const loadPinnedRuns = async () => (await import('../picture/PinnedRuns.tsx')).PinnedRuns;

/** Search finds it by the name of each option, as in "Raft vs Paxos". */
function ChoiceItem({ choice }: { choice: SystemChoice }): ReactNode {
  const controller = useController();
  const { path, label, options } = choice;
  const [present, ...names] = useMemo(() => {
    const {
      catalog,
      document: { display },
    } = controller.state;
    const settings = currentSettings(controller.state);
    const scenarios = [
      settings,
      ...options.map(({ id }) => withOption(catalog, settings, path, id, { display })),
    ];
    return scenarios.map((scenario) => nameOption(catalog, scenario, path, display));
  }, [controller, path, options]);
  return (
    <MenuItem
      label={label}
      detail={options.length === 2 ? names.join(' or ') : `${present} and ${options.length - 1} more`}
      help="Rank the options, and tick those to watch side by side"
      keywords={['compare, vs, versus, best, rank, alternatives', ...names].join()}
      onSelect={() => openRanking(controller, path)}
    />
  );
}

export function CompareItems({ main }: { main: ViewName }): ReactNode {
  const controller = useController();
  const document = usePlayground('document');
  const { pinned, view } = document;
  const selected = locateSelected(document) ?? 0;
  const isSideBySide = main === 'compare' && !(view.alone && selected > 0);
  return (
    <>
      <div className="menu-section">
        {useChoices().map((choice) => (
          <ChoiceItem key={choice.path} choice={choice} />
        ))}
      </div>
      <div className="menu-section">
        <MenuItem
          label="Keep this run"
          help="Keep it for comparison, then change a parameter (P)"
          keywords="compare, pin run, baseline"
          onSelect={() => keepRun(controller)}
        />
        {pinned.length > 0 && tabOf(main) === 'run' && (
          <MenuItem
            label="Side by side"
            help="Show all runs, or this one alone"
            keywords="compare, show alone"
            checked={isSideBySide}
            onSelect={() => (isSideBySide ? showAlone(controller, selected) : showSideBySide(controller))}
          />
        )}
      </div>
    </>
  );
}

/** Asks what to compare, and lists the runs that are compared. */
export function CompareMenu({ main }: { main: ViewName }): ReactNode {
  const { pinned } = usePlayground('document');
  const label = (
    <>
      <Plus /> Compare
    </>
  );
  return (
    <Menu
      label={label}
      className="text-button"
      command={{ label: 'Compare', keywords: 'pinned runs, rename, edit, remove, follow my changes' }}
      rows={<CompareItems main={main} />}
    >
      {pinned.length > 0 && <Lazy load={loadPinnedRuns} props={{}} />}
    </Menu>
  );
}

import type { ViewName } from '../../../content/schema/document.ts';
import { finderOf } from '../../../engine/contract/description.ts';
import { profileOf } from '../../../engine/contract/profile.ts';
import { programsOf } from '../../../engine/contract/program.ts';
import { useShortcuts } from '../../common/controls/useShortcuts.ts';
import { useController, useIsAnswerHidden, useOptionalSession, usePlayground } from '../context.ts';
import { lacksPanel, useHasEnvironment } from '../picture/RunView.tsx';
import { hasStage } from '../../../document/presentation.ts';
import { firstRunView, mainView, type Views } from '../store/views.ts';
import { useHost } from '../host.ts';

interface ViewsOptions {
  /** Offers Code even if the scenario has no program. */
  canWriteCode: boolean;
  shortcuts: boolean;
}

/** The views on offer and the one on screen. The number keys choose among them. */
export function useViews({ canWriteCode, shortcuts }: ViewsOptions): Views {
  const { views: allowed } = useHost();
  const controller = useController();
  const catalog = usePlayground('catalog');
  const document = usePlayground('document');
  const { hasNetwork = true } = profileOf(finderOf(catalog), document.scenario, 'environment');
  const isAvailable: Partial<Record<ViewName, boolean>> = {
    network: hasNetwork,
    sequence: hasNetwork,
    environment: useHasEnvironment(),
    stage: hasStage(catalog, document.scenario),
    compare: document.pinned.length > 0,
    code: canWriteCode || programsOf(document.scenario).length > 0,
  };
  const data = useOptionalSession()?.data;
  const isReplaced =
    data && hasNetwork && allowed.includes('network') && lacksPanel(document.view.panel, data);
  const offered = allowed
    .filter((name) => name !== 'environment' || !isReplaced)
    .filter((name) => name === document.view.main || (isAvailable[name] ?? true));
  const keys = offered.map((main, index) => [index + 1, () => controller.setView({ main })]);
  useShortcuts(shortcuts ? Object.fromEntries(keys) : null);
  const { main = 'network' } = document.view;
  if (useIsAnswerHidden() && !offered.includes(main))
    return { offered, main: firstRunView(catalog, document, offered) };
  return { offered, main: mainView(catalog, document, offered) };
}

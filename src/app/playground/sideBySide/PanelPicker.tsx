import type { ReactNode } from 'react';
import { useStore } from 'zustand';
import { environmentPanels } from '../../views/environment/draw/panels.ts';
import { usePalette } from '../../views/drawing/usePalette.ts';
import { useController, usePlayground, useSession } from '../context.ts';
import { MenuSelect } from '../../common/MenuItems.tsx';
import { ViewMenuItems } from '../../common/ViewMenuItems.tsx';

/** Chooses the one panel of the environment that compared runs show, if there are several. */
export function PanelPicker(): ReactNode {
  const controller = useController();
  const { data } = useSession();
  const panel = usePlayground('document').view.panel ?? '';
  const palette = usePalette();
  // Joined, so that the options are rendered again only when the list changes.
  const joinedTitles = useStore(controller.clock.status, ({ time }) => {
    // Only the titles are read, so the time range and the selected agent are placeholders.
    const panels = environmentPanels({
      data,
      palette,
      time,
      until: time,
      range: { from: 0, to: 1 },
      agent: -1,
    });
    return panels.map(({ title }) => title).join('\n');
  });
  const titles = joinedTitles.split('\n');
  if (titles.length < 2 && !panel) return null;
  const options = [...new Set(['', ...titles, panel])].map((value) => ({
    value,
    label: value || 'Overview',
  }));
  return (
    <ViewMenuItems>
      <MenuSelect
        label="Show"
        keywords="panel"
        value={panel}
        options={options}
        onChange={(title) => controller.setView({ panel: title || undefined })}
      />
    </ViewMenuItems>
  );
}

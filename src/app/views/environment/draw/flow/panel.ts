import type { FlowScene } from '../../../../../engine/contract/scene.ts';
import { Marks } from '../../../drawing/draw/marks.ts';
import type { Panel, PanelContext } from '../panel.ts';
import { bridgeLayout } from './bridge.ts';
import { funnelLayout } from './funnel.ts';
import { machinesLayout } from './machines.ts';
import { notebooksLayout } from './notebooks.ts';
import { poolsLayout } from './pools.ts';
import type { FlowLayout } from './shared.ts';
import { starLayout } from './star.ts';
import { teamLayout } from './team/index.ts';

const MAX_HEIGHT = 520;

function createPanel<S extends FlowScene>(context: PanelContext, scene: S, layout: FlowLayout<S>): Panel {
  const cause = [scene.note.text, scene.note.detail].filter(Boolean).join(': ');
  return {
    title: scene.label,
    isUntitled: layout.isUntitled,
    minHeight: layout.minHeight,
    maxHeight: MAX_HEIGHT,
    fill: ({ width, height }) => ({ width, height: Math.min(height, width / layout.aspect, MAX_HEIGHT) }),
    draw(surface, rect) {
      const drawn = layout.draw(new Marks(surface, context.palette, rect), rect, scene, context);
      return { ...drawn, description: `${cause}. ${drawn.description}` };
    },
    table: () => layout.table(scene, context),
  };
}

export function flowPanel(context: PanelContext, scene: FlowScene): Panel {
  switch (scene.layout) {
    case 'star':
      return createPanel(context, scene, starLayout);
    case 'funnel':
      return createPanel(context, scene, funnelLayout);
    case 'bridge':
      return createPanel(context, scene, bridgeLayout);
    case 'pools':
      return createPanel(context, scene, poolsLayout);
    case 'notebooks':
      return createPanel(context, scene, notebooksLayout);
    case 'team':
      return createPanel(context, scene, teamLayout);
    case 'machines':
      return createPanel(context, scene, machinesLayout);
  }
}

import { viewNames } from '../../content/schema/document.ts';
import type { EmbedOptions } from '../common/store/embed.ts';
import { documentParts, type Host } from '../playground/host.ts';

/** An embed shows what the page does, with only the views, controls and actions that its address names. */
export const embedHost = ({ views, controls, actions }: EmbedOptions): Host => ({
  name: 'embed',
  parts: documentParts,
  edits: actions === false ? ['scenario'] : ['scenario', 'actions'],
  controls: controls ?? 'all',
  views: viewNames.filter((view) => views?.includes(view) ?? true),
  hasTabPerView: views !== undefined,
  curve: 'always',
  hasShortcuts: true,
});

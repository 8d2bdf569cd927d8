import { type ReactNode, useState } from 'react';
import { useCommand } from '../../common/commands.ts';
import { showError } from '../../common/store/errors.ts';
import { Tooltip } from '../../common/Tooltip.tsx';
import { useController, usePlayground } from '../context.ts';
import { findRestored, listModifications, restoreExample } from './store/restore.ts';

/** Says that the example or a link's run was changed, and restores it. The button then takes that back, and so keeps the focus. */
export function Modified(): ReactNode {
  const controller = useController();
  const session = usePlayground('session');
  const catalog = usePlayground('catalog');
  const document = usePlayground('document');
  const work = usePlayground('work');
  const original = findRestored({ catalog, document, work });
  const changes = listModifications(catalog, document, original);
  const label = original === work.received ? 'Restore the shared run' : 'Restore the example';
  const [restored, setRestored] = useState<WeakRef<object> | null>(null);
  const [isRestoring, setRestoring] = useState(false);
  const isModified = changes.length > 0;
  async function restore(): Promise<void> {
    setRestoring(true);
    await restoreExample(controller).catch(showError);
    setRestored(controller.state.session && new WeakRef(controller.state.session));
    setRestoring(false);
  }
  useCommand(isModified ? { label, keywords: 'defaults', run: () => void restore() } : null);
  if (!isModified && !isRestoring && restored?.deref() !== session) return null;
  return (
    <span className="playground-modified">
      {isModified ? (
        <Tooltip term text={changes.join('; ')}>
          Modified.
        </Tooltip>
      ) : (
        'Restored.'
      )}{' '}
      <button
        type="button"
        className="link"
        aria-label={isModified ? label : undefined}
        onClick={isModified ? restore : () => controller.moveInHistory('undo')}
      >
        {isModified ? 'Restore' : 'Undo'}
      </button>
    </span>
  );
}

import type { Capture } from '../common/capture.ts';
import { useAsync } from '../common/useAsync.ts';
import { callEditor } from '../playground/store/editorClient.ts';

/** A capture without the unused columns of its records. Undefined until then. A failure goes to the nearest error boundary. */
export function useSharedCapture(capture: Capture): Capture | undefined {
  const { stage, records = [] } = capture;
  const document = records.length > 0 ? stage.playground : undefined;
  const { value: playground, error } = useAsync(
    'records',
    async () => document && callEditor((editor) => editor.withUsedRecords(document)),
  );
  if (error !== undefined) throw new Error(error);
  return document ? playground && { ...capture, stage: { ...stage, playground } } : capture;
}

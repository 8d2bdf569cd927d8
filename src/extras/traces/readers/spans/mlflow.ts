/** `Trace.to_json()` of MLflow 2 and 3. Every attribute value is JSON in a string. */
import { asObject, asObjects, asString, type JsonObject } from '../../values.ts';
import { SpanAttributes } from '../attributes/collect.ts';
import { matchingObjects, type Reader, TraceCollector, toLabels } from '../reader.ts';
import { readPlainSpan } from './pythonSpans.ts';

const spansOf = (trace: JsonObject): JsonObject[] => asObjects(asObject(trace.data).spans);

function decodeAttributes({ attributes }: JsonObject): SpanAttributes {
  const decoded = new SpanAttributes();
  for (const [key, value] of Object.entries(asObject(attributes))) decoded.addEncoded(key, value);
  return decoded;
}

export const mlflow: Reader = {
  format: 'mlflow',
  matches: (value) => 'info' in value && spansOf(value).length > 0,
  read(files, warnings) {
    const traces = new TraceCollector();
    for (const [value, { path }] of matchingObjects(files, mlflow, warnings)) {
      const info = asObject(value.info);
      const id = asString(info.trace_id ?? info.request_id) ?? path;
      for (const span of spansOf(value)) traces.add(id, readPlainSpan(span, decodeAttributes(span)), path);
      const scores = asObjects(info.assessments)
        .filter(({ valid }) => valid !== false)
        .map((one) => [asString(one.assessment_name ?? one.name), asObject(one.feedback).value]);
      traces.trace(id).labels = [
        ...toLabels(info.trace_metadata ?? info.request_metadata, 'metadata.'),
        ...toLabels(info.tags),
        ...toLabels(Object.fromEntries(scores), 'score.'),
      ];
    }
    return traces.all();
  },
};

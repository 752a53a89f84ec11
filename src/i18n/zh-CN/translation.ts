/** Simplified Chinese. Lessons are translated in content/lessons/zh-CN, and examples inline. */

import { chineseIncident } from '#i18n/zh-CN/incident.ts';
import type { Namespaces, Translation } from '#i18n/registry/namespaces.ts';
import { chineseData } from '#i18n/zh-CN/data.ts';
import { chineseInspect } from '#i18n/zh-CN/inspect.ts';
import { chineseWhy } from '#i18n/zh-CN/why.ts';
import { chineseCourse } from '#i18n/zh-CN/course.ts';
import { chineseDecisionPoint } from '#i18n/zh-CN/decision-point.ts';
import { chineseEtcdTerms } from '#i18n/zh-CN/etcd-terms.ts';
import { chineseExamples } from '#i18n/zh-CN/examples.ts';
import { chineseHistory } from '#i18n/zh-CN/history.ts';
import { chinesePlayer } from '#i18n/zh-CN/player.ts';
import { chineseLessonPanels } from '#i18n/zh-CN/lesson-panels.ts';
import { chinesePicture } from '#i18n/zh-CN/picture.ts';
import { chineseRaftTerms } from '#i18n/zh-CN/raft-terms.ts';
import { chineseReachability } from '#i18n/zh-CN/reachability.ts';
import { chineseTakeover } from '#i18n/zh-CN/takeover.ts';
import { chinese } from '#i18n/zh-CN/page.ts';
import { chineseCompare } from '#i18n/zh-CN/compare.ts';
import { chineseDocs } from '#i18n/zh-CN/docs.ts';
import { chineseAnalyze } from '#i18n/zh-CN/analyze.ts';
import { chineseDiagnosis } from '#i18n/zh-CN/diagnosis.ts';
import { chineseRemote } from '#i18n/zh-CN/remote.ts';
import { chineseRunViewer } from '#i18n/zh-CN/run-viewer.ts';
import { chineseSnapshot } from '#i18n/zh-CN/snapshot.ts';
import { CHINESE_LABELS } from '#analysis/findings/report/labels.ts';

/** Typed as `Namespaces` instead of `Translation`, so that a missing message fails to compile. */
export const translation: Namespaces & Pick<Translation, keyof Translation & `load${string}`> = {
  page: chinese,
  analyze: chineseAnalyze,
  compare: chineseCompare,
  course: chineseCourse,
  data: chineseData,
  decisionPoint: chineseDecisionPoint,
  diagnosis: chineseDiagnosis,
  diagnosisReport: CHINESE_LABELS,
  docs: chineseDocs,
  etcdTerms: chineseEtcdTerms,
  examples: chineseExamples,
  history: chineseHistory,
  incident: chineseIncident,
  inspect: chineseInspect,
  player: chinesePlayer,
  lessonPanels: chineseLessonPanels,
  picture: chinesePicture,
  raftTerms: chineseRaftTerms,
  reachability: chineseReachability,
  remote: chineseRemote,
  runViewer: chineseRunViewer,
  snapshot: chineseSnapshot,
  takeover: chineseTakeover,
  why: chineseWhy,
  loadAdvice: async () =>
    (await import('#analysis/findings/advice/zh-CN/catalog.ts')).CHINESE_ADVICE,
  loadBuildRaftSteps: async () => (await import('#i18n/zh-CN/build-raft-steps.ts')).chineseSteps,
  loadWorkbench: async () => (await import('#i18n/zh-CN/workbench.ts')).chineseWorkbench,
  loadExplanations: async () => (await import('#i18n/zh-CN/explanations.ts')).CHINESE_EXPLANATIONS,
};

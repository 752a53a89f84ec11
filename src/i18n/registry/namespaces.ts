/** The shape of a translation. The English catalogs define the keys and their types. */

import type { ExplanationCatalog } from '#analysis/build-raft/explain/catalog.ts';
import type { AdviceCatalog } from '#analysis/findings/advice.ts';
import type { englishIncident } from '#i18n/en/incident.ts';
import type { StepMessages } from '#i18n/en/build-raft-steps.ts';
import type { WorkbenchMessages } from '#i18n/en/workbench.ts';
import type { DataMessages } from '#i18n/en/data.ts';
import type { InspectMessages } from '#i18n/en/inspect.ts';
import type { ExplainMessages } from '#i18n/en/why.ts';
import type { englishCourse } from '#i18n/en/course.ts';
import type { englishDecisionPoint } from '#i18n/en/decision-point.ts';
import type { englishEtcdTerms } from '#i18n/en/etcd-terms.ts';
import type { englishExamples } from '#i18n/en/examples.ts';
import type { englishHistory } from '#i18n/en/history.ts';
import type { englishPlayer } from '#i18n/en/player.ts';
import type { englishLessonPanels } from '#i18n/en/lesson-panels.ts';
import type { PictureMessages } from '#i18n/en/picture.ts';
import type { englishRaftTerms } from '#i18n/en/raft-terms.ts';
import type { englishReachability } from '#i18n/en/reachability.ts';
import type { TakeoverMessages } from '#i18n/en/takeover.ts';
import type { LocaleMessages } from '#i18n/en/page.ts';
import type { englishCompare } from '#i18n/en/compare.ts';
import type { DocsMessages } from '#i18n/en/docs.ts';
import type { englishAnalyze } from '#i18n/en/analyze.ts';
import type { englishDiagnosis } from '#i18n/en/diagnosis.ts';
import type { RemoteMessages } from '#i18n/en/remote.ts';
import type { RunViewerMessages } from '#i18n/en/run-viewer.ts';
import type { SnapshotMessages } from '#i18n/en/snapshot.ts';
import type { ReportLabels } from '#analysis/findings/report/labels.ts';

/** The English text of `page` is in the entry bundle. The others load with their features. */
export interface Namespaces {
  readonly page: LocaleMessages;
  readonly analyze: typeof englishAnalyze;
  readonly compare: typeof englishCompare;
  readonly course: typeof englishCourse;
  readonly data: DataMessages;
  readonly decisionPoint: typeof englishDecisionPoint;
  readonly diagnosis: typeof englishDiagnosis;
  readonly diagnosisReport: ReportLabels;
  readonly docs: DocsMessages;
  readonly etcdTerms: typeof englishEtcdTerms;
  readonly examples: typeof englishExamples;
  readonly history: typeof englishHistory;
  readonly incident: typeof englishIncident;
  readonly inspect: InspectMessages;
  readonly player: typeof englishPlayer;
  readonly lessonPanels: typeof englishLessonPanels;
  readonly picture: PictureMessages;
  readonly raftTerms: typeof englishRaftTerms;
  readonly reachability: typeof englishReachability;
  readonly remote: RemoteMessages;
  readonly runViewer: RunViewerMessages;
  readonly snapshot: SnapshotMessages;
  readonly takeover: TakeoverMessages;
  readonly why: ExplainMessages;
}

/** Makes every key optional at any depth. Functions and arrays are translated as a whole. */
type PartialMessages<T> = T extends ((...args: never[]) => unknown) | readonly unknown[]
  ? T
  : T extends object
    ? { readonly [Key in keyof T]?: PartialMessages<T[Key]> }
    : T;

/** Maps a lesson's file name, without `.play`, to its English texts and their translations. */
export type LessonTranslations = Readonly<Record<string, Readonly<Record<string, string>>>>;

/** A language's text. Anything that it omits is shown in English. */
export type Translation = PartialMessages<Namespaces> & {
  readonly lessons?: LessonTranslations;
  /** Loads the text of a diagnosis, which is too long to download with the rest. */
  readonly loadAdvice?: () => Promise<AdviceCatalog>;
  /** Loads the briefs and hints of Build Raft, for the same reason. */
  readonly loadBuildRaftSteps?: () => Promise<StepMessages>;
  readonly loadWorkbench?: () => Promise<WorkbenchMessages>;
  readonly loadExplanations?: () => Promise<ExplanationCatalog>;
};

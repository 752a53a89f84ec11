/** A guided lesson: the step card and its picture, and nothing else. It serves all three modes. */

import { useEffect, useRef, useState, type JSX } from 'react';
import type { LessonView } from '#protocol/lesson.ts';
import { Button } from '#web/shared/components/Button.tsx';
import { layoutOf } from '#web/store/navigation/layout.ts';
import { ErrorBoundary } from '#web/shared/components/ErrorBoundary.tsx';
import { useAppState, useMessages } from '#web/shared/hooks/playground-context.ts';
import { useEscape } from '#web/shared/hooks/use-escape.ts';
import { useMedia } from '#web/shared/hooks/use-media.ts';
import { NARROW } from '#web/shared/styles/breakpoints.ts';
import { LessonHeader } from '#web/features/course/LessonHeader.tsx';
import { OpenInPlayground } from '#web/features/course/OpenInPlayground.tsx';
import { LessonPicture } from '#web/features/course/picture/LessonPicture.tsx';
import { EmbedTools } from '#web/app/layout/layouts/EmbedLayout.tsx';
import { useRoomForChoices } from '#web/app/layout/layouts/use-room-for-choices.ts';
import { Banner } from '#web/app/layout/parts/Banner.tsx';
import { GuidePanel } from '#web/app/layout/parts/GuidePanel.tsx';
import { PresenterTools } from '#web/app/layout/parts/PresenterTools.tsx';
import { SiteTools } from '#web/app/layout/parts/SiteHeader.tsx';
import '#web/app/layout/layouts/guided-layout.css';

/** Keeps the site header's tools reachable on a phone. */
function ToolsMenu(): JSX.Element {
  const { navigation } = useMessages();
  const menu = useRef<HTMLDivElement>(null);
  const [isOpen, setOpen] = useState(false);
  useEscape(() => setOpen(false), isOpen);
  useEffect(() => {
    const closeOutside = ({ target }: Event): void => {
      if (target instanceof Node && menu.current?.contains(target) !== true) setOpen(false);
    };
    document.addEventListener('pointerdown', closeOutside);
    document.addEventListener('focusin', closeOutside);
    return () => {
      document.removeEventListener('pointerdown', closeOutside);
      document.removeEventListener('focusin', closeOutside);
    };
  }, []);
  return (
    <div ref={menu} className="guided-menu">
      <Button
        variant="text"
        aria-label={navigation.menu}
        aria-expanded={isOpen}
        onClick={() => setOpen(!isOpen)}
      >
        …
      </Button>
      {isOpen && (
        <div className="guided-menu-items">
          <SiteTools />
          <OpenInPlayground />
        </div>
      )}
    </div>
  );
}

function TopBar({ lesson }: { readonly lesson: LessonView }): JSX.Element | undefined {
  const layout = useAppState(layoutOf);
  const isNarrow = useMedia(NARROW);
  const tools = layout === 'embed' && <EmbedTools />;
  if (!isNarrow) return tools === false ? undefined : <div className="guided-corner">{tools}</div>;
  return (
    <div className="guided-bar">
      <LessonHeader lesson={lesson} isCompact />
      {tools === false ? <ToolsMenu /> : tools}
    </div>
  );
}

export function GuidedLayout(): JSX.Element | undefined {
  const messages = useMessages();
  const lesson = useAppState((state) => state.lesson);
  const isPresenting = useAppState(layoutOf) === 'presentation';
  const main = useRef<HTMLElement>(null);
  useRoomForChoices(main, `${lesson?.name} ${lesson?.stepIndex}`);
  if (lesson?.guided === undefined) return undefined;
  return (
    <>
      <TopBar lesson={lesson} />
      <Banner />
      <main ref={main} className="guided">
        <h1 className="visually-hidden">{messages.name}</h1>
        <div className="guided-step">
          <GuidePanel />
        </div>
        <ErrorBoundary className="card" resetKey={`${lesson.name} ${lesson.stepIndex}`}>
          <LessonPicture lesson={lesson} guided={lesson.guided} />
        </ErrorBoundary>
        {isPresenting && <PresenterTools />}
      </main>
    </>
  );
}

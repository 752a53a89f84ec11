import { CHINESE_ADVICE } from '#analysis/findings/advice/zh-CN/catalog.ts';
import type { englishAdvice } from '#i18n/en/advice.ts';

export const messages: typeof englishAdvice = CHINESE_ADVICE;

"""Shows glossary cards with links to lessons, and adds the glossary terms to the command palette."""

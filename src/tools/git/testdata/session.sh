git config --global user.email dev@x.test; git config --global user.name Dev; git config --global init.defaultBranch main
mkdir repo; cd repo
git init -q; git status
echo one > a.txt; mkdir d; echo x > d/b.txt; printf 'no end' > e
git status; git add a.txt; git status; git status -s; git add -A; git commit -m "first"
printf '1\n2\n3\n4\n5\n6\n7\n8\n9\n' > n; git add n; git commit -m "numbers"
rm e; echo two >> a.txt; git status; git status -sb; git diff; git diff --stat; git add -u; git diff --cached --name-only; git commit -m "second
body line"
git log --format='%s|%b|%an|%ae'; git log --oneline --no-decorate | wc -l
git branch feature; git branch; git switch feature
sed -i 's/^2$/two/' n; git commit -am "two"
git switch main; sed -i 's/^8$/eight/' n; git commit -am "eight"
git merge feature -m "join"; cat n; git log --format=%s -3
git branch -d feature; git branch -d nothing
git switch -c other; sed -i 's/^5$/five/' n; git commit -qam five; git switch -q main; sed -i 's/^5$/FIVE/' n; git commit -qam FIVE
git merge other; git status; cat n; git diff --name-only --diff-filter=U >/dev/null; git commit -m x
git merge --abort; git status -s; cat n
git revert --no-edit HEAD; cat n | sed -n 5p
git cherry-pick other; git status -s
git reset --hard
git reset HEAD~1; git status -s; git checkout -- n; git status -s
echo k > k; git add k; git restore --staged k; git status -s; git rm n; git status -s; git reset -q --hard; git clean -n >/dev/null
git mv a.txt c.txt; git status -s; git commit -qm move; git show --stat --format=%s
git tag v1; git tag; git tag -d v1
git rev-parse --abbrev-ref HEAD; git rev-parse --is-inside-work-tree
echo '*.log' > .gitignore; touch x.log; git status -s; git add x.log; git ls-files
git stash -u >/dev/null; git stash list | cut -c1-20; git stash pop >/dev/null; git status -s
cd ..; git clone -q repo copy; cd copy; git remote; git branch -a; git log --format=%s -1; git checkout other
git init -q --bare ../bare.git; git remote add up ../bare.git; git push up main; git push -u up other; git push up main
